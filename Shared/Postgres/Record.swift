import CLibPQ
import Foundation

/// A value that is made from one row of a statement, by the names of its columns.
///
/// ```swift
/// extension Loan: Record {
///     init(row: DatabaseRow) throws { try self.init(id: row["id"], dueOn: row["due_on"]) }
/// }
/// let loans = try transaction.records("select id, due_on from loan where person_id = \(reader)", as: Loan.self)
/// ```
public protocol Record {
    init(row: DatabaseRow) throws
}

/// One row of a statement's result. It can be read only inside the closure or initializer that it is given to.
public struct DatabaseRow {
    private let result: NamedResult
    private let number: Int32

    fileprivate init(_ result: NamedResult, number: Int32) {
        self.result = result
        self.number = number
    }

    /// The column of this name, read as the type that is expected of it.
    ///
    /// - Throws: ``RowMismatch`` when no column or two columns have the name, or the column is of another type or unexpectedly null.
    public subscript<Value: Column>(name: StaticString, as type: Value.Type = Value.self) -> Value {
        get throws { try result.value(named: name, as: type, row: number) }
    }
}

/// A result of libpq whose columns are found by name.
///
/// All rows are asked for the same columns in the same order, so a name is looked up and its type is checked for the first row only.
final class NamedResult {
    /// A column that was asked for by a name and as a type.
    private struct Lookup {
        let name: UnsafeRawPointer
        let type: ObjectIdentifier
        let column: Int32
        let serverType: PostgresType
    }

    /// The libpq result; nil once it is released, so that an escaped row does not read freed memory.
    private var result: OpaquePointer?
    private var lookups: [Lookup] = []
    /// The lookup that is probably wanted next.
    private var next = 0

    private init(_ result: OpaquePointer?) { self.result = result }

    /// Makes a value of each row, up to `limit` rows.
    static func map<Value>(_ result: OpaquePointer?, limit: Int = .max, _ decode: (DatabaseRow) throws -> Value) throws -> [Value] {
        let named = NamedResult(result)
        defer { named.result = nil }
        let count = min(Int(PQntuples(result)), limit)
        var values: [Value] = []
        values.reserveCapacity(count)
        for number in 0..<count {
            named.next = 0
            values.append(try decode(DatabaseRow(named, number: Int32(number))))
        }
        return values
    }

    fileprivate func value<Value: Column>(named name: StaticString, as type: Value.Type, row: Int32) throws -> Value {
        guard let result else {
            throw RowMismatch(column: name.description, expected: "\(type)", reason: "the row has outlived its statement")
        }
        let lookup = try lookup(name, as: type, in: result)
        return try Rows.cell(type, result, row: row, column: lookup.column, serverType: lookup.serverType)
    }

    private func lookup<Value: Column>(_ name: StaticString, as type: Value.Type, in result: OpaquePointer) throws -> Lookup {
        let address = UnsafeRawPointer(name.utf8Start)
        let identifier = ObjectIdentifier(type)
        if next < lookups.count, lookups[next].name == address, lookups[next].type == identifier {
            next += 1
            return lookups[next - 1]
        }
        if let known = lookups.firstIndex(where: { $0.name == address && $0.type == identifier }) {
            next = known + 1
            return lookups[known]
        }
        let columns = (0..<PQnfields(result)).filter { strcmp(PQfname(result, $0), address.assumingMemoryBound(to: CChar.self)) == 0 }
        guard let column = columns.first, columns.count == 1 else {
            let reason = columns.isEmpty ? "the statement has no such column" : "the statement has \(columns.count) columns of this name"
            throw RowMismatch(column: name.description, expected: "\(type)", reason: reason)
        }
        try Rows.checkType(type, result, column: column)
        let found = Lookup(name: address, type: identifier, column: column, serverType: PostgresType(oid: PQftype(result, column)))
        lookups.append(found)
        next = lookups.count
        return found
    }
}

extension Transaction {
    /// Runs a statement and makes a record of each row.
    public func records<Value: Record>(_ sql: SQL, as type: Value.Type) throws -> [Value] { try records(sql, Value.init(row:)) }

    /// Runs a statement and makes a value of each row: for a shape that one statement alone has.
    public func records<Value>(_ sql: SQL, _ decode: (DatabaseRow) throws -> Value) throws -> [Value] {
        try connection.run(sql) { try NamedResult.map($0, decode) }
    }

    /// The record of a statement's first row; nil when there is no row.
    public func record<Value: Record>(_ sql: SQL, as type: Value.Type) throws -> Value? { try record(sql, Value.init(row:)) }

    /// The value of a statement's first row; nil when there is no row.
    public func record<Value>(_ sql: SQL, _ decode: (DatabaseRow) throws -> Value) throws -> Value? {
        try connection.run(sql) { try NamedResult.map($0, limit: 1, decode).first }
    }
}
