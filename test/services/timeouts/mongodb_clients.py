"""PyMongo, with the routes of mongodb.mjs."""
import os

from pymongo import MongoClient
from serve import serve

items = MongoClient(os.environ["db"]).get_default_database().items
serve({"read": lambda: items.find_one({"_id": 1}), "write": lambda: items.insert_one({})})
