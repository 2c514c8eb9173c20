import CLibPQ

extension Transaction {
    /// Whether this is a ``Database/read(keepingPlans:_:)``, which sees one committed snapshot.
    public var isRead: Bool { connection.remembered != nil }

    /// Sends several queries as one statement, so that the read answers each of them from its cache afterwards.
    ///
    /// It changes no result, and does nothing in a transaction that may write. Every row of the statement has the columns of all
    /// queries, so leave out a query with hundreds of rows.
    public func prefetch(_ queries: [SQL]) throws {
        guard let remembered = connection.remembered else { return }
        var missing: [(query: SQL, question: RememberedAnswers.Question)] = []
        for query in queries {
            guard let question = try connection.question(of: query), remembered.result(of: question) == nil,
                !missing.contains(where: { $0.question == question })
            else { continue }
            missing.append((query, question))
        }
        guard missing.count > 1 else { return }
        try connection.run(CombinedQuery.statement(of: missing.map(\.query)), isForEffect: true) { result in
            let markers: [Int32] = CombinedQuery.markers(in: result)
            guard markers.count == missing.count else { return }
            for (index, marker) in markers.enumerated() {
                let end: Int32 = index + 1 < markers.count ? markers[index + 1] : PQnfields(result)
                guard let part = CombinedQuery.part(of: result, after: marker, before: end) else { continue }
                if !remembered.keep(part, for: missing[index].question) { PQclear(part) }
            }
        }
    }
}

/// Several queries side by side. Each one's columns follow a marker column, which is null in the rows of the others.
private enum CombinedQuery {
    /// A lateral subquery with `offset 0` can be joined only by a nested loop, which keeps the order of its rows.
    static func statement(of queries: [SQL]) -> SQL {
        var sql: SQL.StringInterpolation = SQL.StringInterpolation(literalCapacity: 128, interpolationCount: 8 * queries.count)
        sql.appendLiteral("select * from generate_series(1, \(queries.count)) as prefetch (prefetch_part)")
        for (index, query) in queries.enumerated() {
            let number: String = String(index + 1)
            sql.appendLiteral("\nleft join lateral (select true as \"|\", * from (select * from (\n")
            sql.appendInterpolation(query)
            sql.appendLiteral("\n) q offset 0) q where prefetch_part = \(number) offset 0) prefetch_\(number) on true")
        }
        return SQL(stringInterpolation: sql)
    }

    static func markers(in result: OpaquePointer?) -> [Int32] {
        (0..<PQnfields(result)).filter { column in PQfname(result, column).map { $0.pointee == CChar(UInt8(ascii: "|")) } ?? false }
    }

    /// Copies one query's columns and rows into a result that the caller owns; nil if libpq has no memory for it.
    static func part(of result: OpaquePointer?, after marker: Int32, before end: Int32) -> OpaquePointer? {
        guard marker + 1 < end, let part = PQmakeEmptyPGresult(nil, PGRES_TUPLES_OK) else { return nil }
        let columns: Range<Int32> = (marker + 1)..<end
        var descriptions: [PGresAttDesc] = columns.map { column in
            PGresAttDesc(
                name: PQfname(result, column), tableid: 0, columnid: 0, format: 1, typid: PQftype(result, column),
                typlen: PQfsize(result, column), atttypmod: PQfmod(result, column))
        }
        var isWhole: Bool = PQsetResultAttrs(part, Int32(columns.count), &descriptions) != 0
        for row in 0..<PQntuples(result) where PQgetisnull(result, row, marker) == 0 {
            let next: Int32 = PQntuples(part)
            for column in columns where isWhole {
                let length: Int32 = PQgetisnull(result, row, column) == 1 ? -1 : PQgetlength(result, row, column)
                isWhole = PQsetvalue(part, next, column - columns.lowerBound, PQgetvalue(result, row, column), length) != 0
            }
        }
        if !isWhole { PQclear(part) }
        return isWhole ? part : nil
    }
}
