"""A service on Django, PostgreSQL and Redis. truth.yaml describes its cases, and MENDED=true turns each bug into its twin."""
import json
import os
import uuid
from contextlib import nullcontext, suppress
from datetime import timedelta
from wsgiref.simple_server import make_server

from django.conf import settings
from django.core.cache import cache
from django.core.wsgi import get_wsgi_application
from django.db import DatabaseError, connection, models, transaction
from django.db.models import F
from django.db.models.functions import Greatest
from django.http import JsonResponse
from django.urls import path
from django.utils import timezone
from redis import RedisError

IS_MENDED = os.environ.get("MENDED") == "true"
host, port = os.environ["DATABASE"].split(":")
database = {"ENGINE": "django.db.backends.postgresql", "HOST": host, "PORT": port, "USER": "app", "NAME": "app"}
settings.configure(
    ROOT_URLCONF=__name__,
    ALLOWED_HOSTS=["*"],
    USE_I18N=False,
    TIME_ZONE="UTC",
    DATABASES={"default": {**database, "CONN_MAX_AGE": None}},
    CACHES={"default": {"BACKEND": "django.core.cache.backends.redis.RedisCache", "LOCATION": os.environ["REDIS_URL"]}},
)
application = get_wsgi_application()


def model(table, **fields):
    meta = type("Meta", (), {"app_label": "clinic", "db_table": table})
    return type(table, (models.Model,), {"__module__": __name__, "Meta": meta, **fields})


def text_key():
    return models.TextField(primary_key=True)


def appointments(table):
    reference = models.UUIDField(null=True, unique=True)
    return model(table, reference=reference, patient=models.TextField(), created_at=models.DateTimeField(auto_now_add=True))


Booking = appointments("bookings")
TherapySession = appointments("therapy_sessions")
Medicine = model("medicines", stock=models.IntegerField())
Dispensing = model("dispensings", id=text_key())
Doctor = model("doctors", phone=models.TextField())
Budget = model("budgets", balance=models.IntegerField())
Transfer = model("transfers", id=text_key(), amount=models.IntegerField())
ApiKey = model("api_keys", id=text_key(), owner=models.TextField())
Page = model("pages", body=models.TextField(), revision=models.IntegerField(), updated_at=models.DateTimeField())
Token = model("tokens", id=text_key(), owner=models.TextField(), last_used_at=models.DateTimeField())
Session = model("django_session", session_key=text_key(), session_data=models.TextField(), expire_date=models.DateTimeField())


def retry(work):
    try:
        return work()
    except DatabaseError:
        connection.close()
        return work()


def book(request, data, kind):
    appointment = kind(patient=data["patient"], reference=uuid.uuid4() if IS_MENDED else None)
    retry(lambda: kind.objects.bulk_create([appointment], ignore_conflicts=True) if IS_MENDED else appointment.save())


def dispense(request, data):
    def take():
        Medicine.objects.filter(pk=1).update(stock=Greatest(F("stock") - data["packs"], 0))

    @transaction.atomic
    def take_once():
        if not Dispensing.objects.filter(pk=request.headers["Idempotency-Key"]).exists():
            Dispensing.objects.create(pk=request.headers["Idempotency-Key"])
            take()

    retry(take_once if IS_MENDED else take)


def change_phone(request, data):
    Doctor.objects.filter(pk=1).update(phone=data["phone"])
    with nullcontext() if IS_MENDED else suppress(RedisError):
        cache.delete("doctor:1")


def view_doctor(request, data):
    def load():
        return Doctor.objects.values("phone").get(pk=1)

    try:
        return JsonResponse(cache.get_or_set("doctor:1", load, 3600))
    except RedisError:
        return JsonResponse(load())


def transfer(request, data):
    key, amount = request.headers["Idempotency-Key"], data["amount"]
    with transaction.atomic() if IS_MENDED else nullcontext():
        if not Transfer.objects.filter(pk=key).exists():
            Transfer.objects.create(pk=key, amount=amount)
            Budget.objects.filter(pk=1).update(balance=F("balance") - amount)
            Budget.objects.filter(pk=2).update(balance=F("balance") + amount)


def view_account(request, data):
    try:
        return JsonResponse({"owner": ApiKey.objects.get(pk=request.headers["X-Api-Key"]).owner})
    except ApiKey.DoesNotExist if IS_MENDED else Exception:
        return JsonResponse({"error": "invalid key"}, status=401)


def save_page(request, data):
    page = Page.objects.filter(pk=1)
    retry(lambda: page.update(body=data["body"], revision=F("revision") + 1, updated_at=timezone.now()))


def view_me(request, data):
    token = Token.objects.get(pk=request.headers["X-Api-Key"])
    token.last_used_at = timezone.now()
    with suppress(DatabaseError):
        token.save(update_fields=["last_used_at"])
    return JsonResponse({"owner": token.owner})


def sign_in(request, data):
    expiry = timezone.now() + timedelta(weeks=2)
    session = retry(lambda: Session.objects.create(pk=uuid.uuid4().hex, session_data=data["user"], expire_date=expiry))
    response = JsonResponse({"ok": True})
    response.set_cookie("sessionid", session.pk)
    return response


def route(name, view, **options):
    def respond(request):
        return view(request, json.loads(request.body or "{}"), **options) or JsonResponse({"ok": True})

    return path(name, respond)


urlpatterns = [
    route("rooms/book", book, kind=Booking),
    route("therapies/book", book, kind=TherapySession),
    route("dispensings", dispense),
    route("doctor/phone", change_phone),
    route("doctor", view_doctor),
    route("transfers", transfer),
    route("account", view_account),
    route("page", save_page),
    route("me", view_me),
    route("login", sign_in),
]
make_server("127.0.0.1", int(os.environ["PORT"]), application).serve_forever()
