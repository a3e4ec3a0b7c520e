"""asyncpg: a pool, errors, type introspection, cursors and COPY."""
import asyncio
import asyncpg


async def main():
    async with asyncpg.create_pool(min_size=1, max_size=1) as pool:
        async with pool.acquire() as db:
            try:
                await db.fetch("SELECT * FROM misspelled")
            except asyncpg.UndefinedTableError as error:
                print(error.sqlstate)
            await db.execute("CREATE TYPE mood AS ENUM ('low', 'high')")
            await db.execute("CREATE TABLE day (id int PRIMARY KEY, mood mood, steps bigint[])")
            await db.executemany("INSERT INTO day VALUES ($1, $2, $3)", [(1, "low", [7, 8])])
            await db.copy_records_to_table("day", records=[(2, "high", [9])])
        async with pool.acquire() as db, db.transaction():
            async for row in db.cursor("SELECT * FROM day ORDER BY id LIMIT $1::int", 5):
                print(*row)


asyncio.run(main())
