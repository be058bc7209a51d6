"""Passes connections on until stdin closes. Each argument is FROM=TO, where a number is a port on
loopback and anything else is the path of a Unix socket, which all network namespaces share."""

import contextlib
import socket
import sys
import threading


def place(text):
    if text.isdigit():
        return socket.socket(), ("127.0.0.1", int(text))
    return socket.socket(socket.AF_UNIX), text


def start(work, *arguments):
    threading.Thread(target=work, args=arguments, daemon=True).start()


def copy(source, target):
    with contextlib.suppress(OSError):
        while data := source.recv(65536):
            target.sendall(data)
    with contextlib.suppress(OSError):
        target.shutdown(socket.SHUT_RDWR)


def accept(listener, to):
    while True:
        caller, _ = listener.accept()
        called, address = place(to)
        called.connect_ex(address)
        start(copy, caller, called)
        start(copy, called, caller)


for pair in sys.argv[1:]:
    at, to = pair.split("=")
    listener, address = place(at)
    listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    listener.bind(address)
    listener.listen()
    start(accept, listener, to)
print("open", flush=True)
sys.stdin.read()
