"""A service on Flask, SQLAlchemy and MySQL. truth.yaml describes its cases, and MENDED=true turns each bug into its twin."""
import json
import os
import time
import uuid
from contextlib import nullcontext, suppress
from decimal import Decimal
from urllib.request import Request, urlopen
from wsgiref.simple_server import make_server

from flask import Flask, request
from sqlalchemy import create_engine, func, select, update
from sqlalchemy.dialects.mysql import insert
from sqlalchemy.exc import DBAPIError
from sqlalchemy.orm import DeclarativeBase, Mapped, mapped_column, sessionmaker

IS_MENDED = os.environ.get("MENDED") == "true"
DONE = {"ok": True}
engine = create_engine(os.environ["DATABASE_URL"], connect_args={"ssl_disabled": True})
Session = sessionmaker(engine)
app = Flask(__name__)


class Base(DeclarativeBase):
    id: Mapped[str] = mapped_column(primary_key=True)


class GiftCard(Base):
    __tablename__ = "gift_cards"
    balance: Mapped[Decimal]


class TopUp(Base):
    __tablename__ = "top_ups"


class Address(Base):
    __tablename__ = "addresses"
    street: Mapped[str]


class SeenEvent(Base):
    __tablename__ = "seen_events"


class Subscription(Base):
    __tablename__ = "subscriptions"
    plan: Mapped[str]


class Project(Base):
    __tablename__ = "projects"
    source: Mapped[str]
    builds: Mapped[int]


class Build(Base):
    __tablename__ = "builds"


class Invoice(Base):
    __tablename__ = "invoices"


class Preference(Base):
    __tablename__ = "preferences"
    value: Mapped[str]
    updated_at: Mapped[str]


class RecentSearch(Base):
    __tablename__ = "recent_searches"
    term: Mapped[str]


def retry(work):
    try:
        return work()
    except (DBAPIError, OSError):
        return work()


def commit(work):
    with Session.begin() as session:
        work(session)
    return DONE


def is_new(session, kind):
    """Stores the request's key in the session's transaction. Returns False if it is stored already."""
    key = request.headers["Idempotency-Key"]
    return session.execute(insert(kind).values(id=key).prefix_with("IGNORE")).rowcount == 1


def call_provider(path, body):
    call = Request(os.environ["PROVIDER_URL"] + path, json.dumps(body).encode(), {"Content-Type": "application/json"})
    with urlopen(call, timeout=5) as response:
        return json.load(response)


@app.post("/top-ups")
def top_up():
    def add(session):
        if not IS_MENDED or is_new(session, TopUp):
            session.get(GiftCard, "ann", with_for_update=True).balance += Decimal(request.json["amount"])

    return retry(lambda: commit(add))


@app.put("/address")
def save_address():
    with nullcontext() if IS_MENDED else suppress(DBAPIError):
        commit(lambda session: session.execute(update(Address).filter_by(id="ann").values(street=request.json["street"])))
    return DONE


@app.post("/shipments")
def ship():
    def send():
        reference = request.json["order"] if IS_MENDED else str(uuid.uuid4())
        return call_provider("/shipments", {"reference": reference, "city": request.json["city"], "sent_at": time.time()})

    return retry(send)


@app.post("/webhooks/subscribed")
def subscribe():
    with Session() as session:
        if is_new(session, SeenEvent):
            if not IS_MENDED:
                session.commit()
            session.add(Subscription(id=str(uuid.uuid4()), plan=request.json["plan"]))
            session.commit()
    return DONE


@app.put("/project")
def build_project():
    def save(session):
        if not IS_MENDED or is_new(session, Build):
            session.execute(update(Project).filter_by(id="site").values(source=request.json["source"], builds=Project.builds + 1))

    return retry(lambda: commit(save))


@app.get("/invoices")
def list_invoices():
    with nullcontext() if IS_MENDED else suppress(DBAPIError), Session() as session:
        return {"unpaid": session.scalars(select(Invoice.id)).all()}
    return {"unpaid": []}


@app.post("/preferences")
def save_preference():
    values = {"value": request.json["theme"], "updated_at": func.now(6)}
    upsert = insert(Preference).values(id="theme", **values).on_duplicate_key_update(**values)
    return retry(lambda: commit(lambda session: session.execute(upsert)))


@app.get("/products")
def find_products():
    with suppress(DBAPIError):
        commit(lambda session: session.add(RecentSearch(id=str(uuid.uuid4()), term=request.args["q"])))
    return {"products": ["Tea"]}


@app.post("/cart/total")
def total_cart():
    net = request.json["net"]
    return {"total": net + retry(lambda: call_provider("/taxes", {"net": net}))["tax"]}


engine.connect().close()
make_server("127.0.0.1", int(os.environ["PORT"]), app).serve_forever()
