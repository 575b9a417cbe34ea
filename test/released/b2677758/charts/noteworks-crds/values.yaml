# Not used; allows an umbrella chart to set it.
global: {}

# Whether `helm uninstall` keeps the custom resource definition. Deleting it deletes all
# NoteWorkspaces, and their data according to deletionPolicy.
keep: true
