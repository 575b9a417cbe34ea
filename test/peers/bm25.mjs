// Ranks documents with lunr, a BM25 library. Reads {documents, queries} as JSON, and prints the numbers of the
// ten best documents for each query.
import { json } from 'node:stream/consumers'
import process from 'node:process'
import lunr from 'lunr'

const { documents, queries } = await json(process.stdin)
const index = lunr(function () {
  this.field('title')
  this.field('body')
  documents.forEach((document, id) => this.add({ id, ...document }))
})
const best = (text) =>
  index.query((query) => query.term(lunr.tokenizer(text.replace(/[^\p{L}\p{N}]+/gu, ' ')))).slice(0, 10).map(({ ref }) => Number(ref))
console.log(JSON.stringify(queries.map(best)))
