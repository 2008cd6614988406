"""writer.py ADDRESS PASSWORD [CA_FILE]: appends consecutive numbers to the list `writes`.

Prints each acknowledged number with the time in milliseconds. After an error, it reconnects and continues with the next number.
"""
import itertools
import os
import socket
import ssl
import sys
import time

address, password, *ca_file = sys.argv[1:]


def connect():
    connection = socket.create_connection((address, 6379), timeout=2)
    connection.settimeout(20)
    if ca_file:
        connection = ssl.create_default_context(cafile=ca_file[0]).wrap_socket(connection, server_hostname="vedette.db.svc")
    return connection.makefile("rw", newline="\r\n")


def call(stream, command):
    print(command, file=stream, flush=True)
    reply = stream.readline()
    if not reply.startswith(("+", ":")):
        raise OSError(reply.strip() or "connection closed")


stream = None
parent = os.getppid()
for number in itertools.count():
    if os.getppid() != parent:
        sys.exit("the test has ended")
    try:
        if not stream:
            stream = connect()
            call(stream, f"AUTH {password}")
        call(stream, f"RPUSH writes {number}")
        print(number, round(time.monotonic() * 1000), flush=True)
    except OSError as error:
        print(time.strftime("%T"), number, error, file=sys.stderr, flush=True)
        stream = None
    time.sleep(0.05)
