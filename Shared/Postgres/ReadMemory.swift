import CLibPQ
import Foundation

/// Notes that last as long as one ``Database/read(keepingPlans:_:)``: what has been read and decoded in it already.
///
/// ```swift
/// final class Timetables: ReadMemory { var bySchool: [UUID: Timetable] = [:] }
/// if let known = transaction.memory(Timetables.self).bySchool[school] { return known }
/// ```
public protocol ReadMemory: AnyObject {
    init()
}

extension Transaction {
    /// Returns this read's cache of a type. A transaction that may write caches nothing: each call gets an empty one.
    public func memory<Notes: ReadMemory>(_ kind: Notes.Type) -> Notes { connection.remembered?.notes(kind) ?? Notes() }
}

/// The results of a read's statements. A read sees one snapshot, so the server would answer each of them the same again.
final class RememberedAnswers {
    /// A prepared statement with its values as they are sent.
    struct Question: Hashable {
        let statement: String
        let bytes: [UInt8]
        let ends: [Int]
        let isNull: [Bool]

        /// An array would be hashed byte by byte.
        func hash(into hasher: inout Hasher) {
            hasher.combine(statement)
            bytes.withUnsafeBytes { hasher.combine(bytes: $0) }
        }
    }

    /// Bytes of results that one read holds at most; what does not fit is asked again.
    static let mostBytes = 2 << 20
    /// Parts of the names of functions whose answer changes within a snapshot, or that do something.
    private static let volatile = [
        "pg_", "txid_", "clock_timestamp", "statement_timestamp", "timeofday", "random", "currval", "lastval", "last_value", "set_config",
    ]

    private var results: [Question: OpaquePointer] = [:]
    private var size = 0
    private var notes: [ObjectIdentifier: AnyObject] = [:]

    deinit { forget() }

    /// Returns whether a statement's result depends only on its values and the snapshot, as far as its text shows.
    static func isSteady(_ text: String) -> Bool {
        let small = text.lowercased()
        let isQuery = ["select", "with", "("].contains { small.drop(while: \.isWhitespace).hasPrefix($0) }
        return isQuery && !volatile.contains { strstr(small, $0) != nil }
    }

    func result(of question: Question) -> OpaquePointer? { results[question] }

    /// Caches a result and takes ownership of it; returns false when there is no room, and the caller still owns it.
    func keep(_ result: OpaquePointer, for question: Question) -> Bool {
        let needed = Int(PQresultMemorySize(result)) + question.bytes.count
        guard size + needed <= Self.mostBytes else { return false }
        size += needed
        results[question] = result
        return true
    }

    func notes<Notes: ReadMemory>(_ kind: Notes.Type) -> Notes {
        if let known = notes[ObjectIdentifier(kind)] { return unsafeDowncast(known, to: kind) }
        let fresh = Notes()
        notes[ObjectIdentifier(kind)] = fresh
        return fresh
    }

    func forget() {
        for result in results.values { PQclear(result) }
        results = [:]
        notes = [:]
        size = 0
    }
}
