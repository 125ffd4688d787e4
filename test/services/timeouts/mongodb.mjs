/** MongoDB's driver for Node. `GET /read` and `GET /write` make one call to the URL in the variable `db`. */
import { MongoClient } from 'mongodb'
import { serve } from './serve.mjs'

const items = new MongoClient(process.env.db).db().collection('items')

serve({ read: () => items.findOne({ _id: 1 }), write: () => items.insertOne({}) })
