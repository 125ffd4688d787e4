"""Answers each request, after a call to BACK if that is set."""
import os
from http.client import HTTPConnection, HTTPException


def app(_, start):
    start('200 OK' if 'BACK' not in os.environ or is_answered() else '502 Bad Gateway', [('Content-Length', '0')])
    return []


def is_answered():
    connection = HTTPConnection(os.environ['BACK'], timeout=1)
    try:
        connection.request('GET', '/')
        return connection.getresponse().status == 200
    except (OSError, HTTPException):
        return False
    finally:
        connection.close()
