"""A TCP proxy that swallows all bytes while a file exists: swallow.py PORT TARGET_PORT FILE"""

import asyncio
import os
import sys

port, target, switch = sys.argv[1:]


async def copy(source, sink):
    try:
        while data := await source.read(65536):
            if not os.path.exists(switch):
                sink.write(data)
                await sink.drain()
    except OSError:
        pass
    sink.close()


async def forward(client_reader, client_writer):
    try:
        reader, writer = await asyncio.open_connection("127.0.0.1", target)
    except OSError:
        client_writer.close()
        return
    await asyncio.gather(copy(client_reader, writer), copy(reader, client_writer))


async def main():
    server = await asyncio.start_server(forward, "127.0.0.1", port)
    await server.serve_forever()


asyncio.run(main())
