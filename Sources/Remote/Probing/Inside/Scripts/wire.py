"""A login and one query in PostgreSQL's protocol, which never sends the password in clear text.

libpq before version 16 gives the password to any server that asks for it, and Patroni's libpq may be that old.
"""
import base64
import hashlib
import hmac
import os
import socket
import ssl
import struct
import unicodedata
from typing import Callable, Dict, List, Optional, Tuple

PROTOCOL_3, TLS_REQUEST = 196608, 80877103
AUTHENTICATED, CLEAR_TEXT, MD5, SASL, SASL_CONTINUE, SASL_FINAL = 0, 3, 5, 10, 11, 12
LARGEST_MESSAGE = 1 << 16


class ClearTextRefused(Exception):
    pass


class LoginImpossible(Exception):
    pass


class ServerError(Exception):
    pass


def signature(key: bytes, text: bytes) -> bytes:
    return hmac.new(key, text, "sha256").digest()


class Session:
    def __init__(self, link: socket.socket, on_reply: Callable[[], None]) -> None:
        self.link, self.on_reply = link, on_reply

    def read(self, count: int) -> bytes:
        data = b""
        while len(data) < count:
            part = self.link.recv(count - len(data))
            if not part:
                raise EOFError()
            self.on_reply()
            data += part
        return data

    def send(self, kind: bytes, body: bytes) -> None:
        self.link.sendall(kind + struct.pack("!I", len(body) + 4) + body)

    def await_message(self, wanted: bytes) -> bytes:
        while True:
            kind, length = struct.unpack("!cI", self.read(5))
            if length > LARGEST_MESSAGE:
                raise ValueError("not PostgreSQL's protocol")
            body = self.read(length - 4)
            if kind == b"E":
                raise ServerError(body.decode(errors="replace"))
            if kind == wanted:
                return body

    def offers_tls(self) -> bool:
        self.send(b"", struct.pack("!I", TLS_REQUEST))
        reply = self.read(1)
        if reply not in (b"S", b"N"):
            raise ValueError("not PostgreSQL's protocol")
        return reply == b"S"

    def start_tls(self, context: ssl.SSLContext, host: str) -> None:
        self.link = context.wrap_socket(self.link, server_hostname=host)

    def log_in(self, parameters: Dict[str, str], password: Optional[str]) -> None:
        pairs = "".join(f"{name}\0{value}\0" for name, value in parameters.items())
        self.send(b"", struct.pack("!I", PROTOCOL_3) + pairs.encode() + b"\0")
        method, data = self.challenge()
        if method == CLEAR_TEXT:
            raise ClearTextRefused()
        if method == MD5 and password:
            stored = hashlib.md5((password + parameters["user"]).encode()).hexdigest()
            self.send(b"p", b"md5" + hashlib.md5(stored.encode() + data).hexdigest().encode() + b"\0")
            method, _ = self.challenge()
        elif method == SASL and password:
            self.scram(password)
            method, _ = self.challenge()
        if method != AUTHENTICATED:
            raise LoginImpossible()
        self.await_message(b"Z")

    def challenge(self) -> Tuple[int, bytes]:
        body = self.await_message(b"R")
        return struct.unpack_from("!I", body)[0], body[4:]

    def scram(self, password: str) -> None:
        """SCRAM-SHA-256 without channel binding, which PgBouncer lacks."""
        nonce = base64.b64encode(os.urandom(18))
        client_first = b"n=,r=" + nonce
        self.send(b"p", b"SCRAM-SHA-256\0" + struct.pack("!I", len(client_first) + 3) + b"n,," + client_first)
        method, server_first = self.challenge()
        if method != SASL_CONTINUE or not server_first.startswith(b"r=" + nonce):
            raise LoginImpossible()
        fields = {field[:1]: field[2:] for field in server_first.split(b",")}
        normalized = unicodedata.normalize("NFKC", password).encode()
        salted = hashlib.pbkdf2_hmac("sha256", normalized, base64.b64decode(fields[b"s"]), int(fields[b"i"]))
        client_key, client_final = signature(salted, b"Client Key"), b"c=biws,r=" + fields[b"r"]
        transcript = b",".join([client_first, server_first, client_final])
        mask = signature(hashlib.sha256(client_key).digest(), transcript)
        self.send(b"p", client_final + b",p=" + base64.b64encode(bytes(a ^ b for a, b in zip(client_key, mask))))
        server_final = b"v=" + base64.b64encode(signature(signature(salted, b"Server Key"), transcript))
        if self.challenge() != (SASL_FINAL, server_final):
            raise LoginImpossible()

    def first_row(self, statement: str) -> List[str]:
        """The statement must return a row without nulls."""
        self.send(b"Q", statement.encode() + b"\0")
        rest, values = self.await_message(b"D")[2:], []
        while rest:
            end = 4 + struct.unpack_from("!I", rest)[0]
            values.append(rest[4:end].decode())
            rest = rest[end:]
        self.await_message(b"Z")
        return values

    def log_out(self) -> None:
        self.send(b"X", b"")
