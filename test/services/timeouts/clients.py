"""Python's clients. `GET /NAME` makes one call with the client NAME, to the URL in the variable of that name."""
from urllib.parse import urlparse

from serve import serve_clients


def requests_default(url):
    import requests

    session = requests.Session()
    return lambda: session.get(f"{url}/item").raise_for_status()


def requests_retry(url):
    import requests
    from urllib3 import Retry

    session = requests.Session()
    retry = Retry(total=2, backoff_factor=0.2, status_forcelist=[503])
    session.mount("http://", requests.adapters.HTTPAdapter(max_retries=retry))
    return lambda: session.get(f"{url}/item", timeout=(0.9, 0.5)).raise_for_status()


def httpx_default(url):
    import httpx

    client = httpx.Client()
    return lambda: client.get(f"{url}/item").raise_for_status()


def httpx_set(url):
    import httpx

    client = httpx.Client(timeout=httpx.Timeout(0.7, connect=1.2))
    return lambda: client.get(f"{url}/item").raise_for_status()


def aws(service, url, **options):
    import boto3
    from botocore.config import Config

    account = {"aws_access_key_id": "test", "aws_secret_access_key": "test", "region_name": "us-east-1"}
    return boto3.client(service, endpoint_url=url, config=Config(**options), **account)


def boto_default(url):
    return aws("lambda", url).get_account_settings


def boto_set(url):
    retries = {"mode": "legacy", "total_max_attempts": 3}
    client = aws("dynamodb", url, connect_timeout=1, read_timeout=0.6, retries=retries)
    return lambda: client.put_item(TableName="items", Item={"id": {"S": "1"}})


def redis_with(url, **options):
    from redis import Redis

    client = Redis(urlparse(url).hostname, urlparse(url).port, **options)
    return lambda: client.get("item")


def redis_set(url):
    from redis.backoff import ConstantBackoff
    from redis.retry import Retry

    return redis_with(url, socket_timeout=0.5, socket_connect_timeout=0.8, retry=Retry(ConstantBackoff(0.2), 1))


CLIENTS = {
    "requests_default": requests_default,
    "requests_retry": requests_retry,
    "httpx_default": httpx_default,
    "httpx_set": httpx_set,
    "boto_default": boto_default,
    "boto_set": boto_set,
    "redis_default": redis_with,
    "redis_set": redis_set,
}
serve_clients(CLIENTS)
