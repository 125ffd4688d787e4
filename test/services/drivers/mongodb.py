"""Carries out orders with PyMongo. mongodb-drivers.test.ts describes them."""
import sys

import pymongo


class Orders:
    client = None

    def connect(self, _driver, url):
        self.close()
        self.client = pymongo.MongoClient(url)
        self.accounts = self.client.get_database()["accounts"]

    def close(self):
        if self.client is not None:
            self.client.close()

    def clear(self):
        self.accounts.delete_many({})

    def insert(self, *ids):
        self.accounts.insert_many([{"_id": one, "balance": 0} for one in ids])

    def add(self, one, amount, session=None):
        return self.accounts.update_one({"_id": one}, {"$inc": {"balance": int(amount)}}, session=session).matched_count

    def send(self, one):
        self.accounts.with_options(write_concern=pymongo.WriteConcern(w=0)).insert_one({"_id": one, "balance": 0})

    def balances(self):
        return ",".join(str(one["balance"]) for one in self.accounts.find().sort("_id").batch_size(2))

    def copy(self):
        list(self.accounts.aggregate([{"$match": {}}, {"$out": "copies"}]))

    def transfer(self, source, target):
        with self.client.start_session() as session:
            session.with_transaction(lambda _: (self.add(source, -1, session), self.add(target, 1, session)))


orders = Orders()
for line in sys.stdin:
    verb, *fields = line.rstrip("\n").split("\t")
    try:
        result = getattr(orders, verb)(*fields)
        print("ok", "" if result is None else result, flush=True)
    except pymongo.errors.PyMongoError as error:
        details = getattr(error, "details", None) or {}
        print("error", (details.get("writeErrors") or [details])[0].get("code", "network"), flush=True)
