import Foundation
import Kernel
import Postgres

/// The latest export of a school (EX-3). A new one takes its place.
struct SchoolExport: Sendable {
    /// The two ZIP files of an export. They are separate because a OneRoster ZIP may hold no other files (EX-6).
    enum File: String, CaseIterable, Sendable {
        case oneRoster = "oneroster"
        case tables
    }

    struct Summary: Codable, Sendable, Equatable {
        let people: Int
        let groups: Int
        let marks: Int
        /// The size of each ZIP, keyed by the raw value of its ``File``.
        var bytes: [String: Int] = [:]
    }

    /// How long an export is stored; the time is short because the export names every child.
    static let life: TimeInterval = 3 * 86_400
    private static let pieceBytes = 2 << 20

    let id: UUID
    let school: UUID
    let year: Int
    let withMarks: Bool
    let attempts: Int
    let percent: Int
    let hasFailed: Bool
    let madeAt: Date?
    let summary: Summary?

    var isUnderWay: Bool { madeAt == nil && !hasFailed }

    /// Returns the file name without its extension: `oneroster-2026-2027`.
    func name(of file: File) -> String { "\(file.rawValue)-\(year)-\(year + 1)" }

    static let columns: SQL = "id, school_id, year, with_marks, attempts, percent, has_failed, made_at, summary"

    static func of(_ school: UUID, at now: Date, in tx: borrowing Transaction) throws -> SchoolExport? {
        try tx.record(
            "select \(columns) from school_export where school_id = \(school) and coalesce(made_at, asked_at) > \(now - life)",
            as: SchoolExport.self)
    }

    /// Requests a new export in place of the school's last one, unless an identical export is under way.
    static func ask(_ school: UUID, year: Int, withMarks: Bool, by person: UUID, at now: Date, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            delete from school_export
            where school_id = \(school) and (made_at is not null or has_failed or year <> \(year) or with_marks <> \(withMarks))
            """)
        try tx.execute(
            """
            insert into school_export (id, school_id, year, with_marks, asked_by, asked_at)
            values (\(UUID.v7(at: now)), \(school), \(year), \(withMarks), \(person), \(now)) on conflict (school_id) do nothing
            """)
    }

    /// Stores the ZIPs, unless the export was replaced or another process has taken it over meanwhile.
    func keep(_ files: [File: Data], _ counts: Summary, at now: Date, in tx: borrowing Transaction) throws {
        var summary = counts
        for (file, content) in files { summary.bytes[file.rawValue] = content.count }
        let isOwn = try tx.execute(
            """
            update school_export set made_at = \(now), summary = \(JSON(summary)), percent = 100
            where id = \(id) and attempts = \(attempts) and made_at is null and not has_failed
            """)
        guard isOwn == 1 else { return }
        for (file, content) in files {
            for (place, start) in stride(from: content.startIndex, to: content.endIndex, by: Self.pieceBytes).enumerated() {
                let piece = content.subdata(in: start..<min(start + Self.pieceBytes, content.endIndex))
                try tx.execute(
                    "insert into school_export_piece (export_id, file, place, content) values (\(id), \(file.rawValue), \(place), \(piece))"
                )
            }
        }
    }

    func content(of file: File, in tx: borrowing Transaction) throws -> Data {
        var content = Data(capacity: summary?.bytes[file.rawValue] ?? 0)
        var place = 0
        while let piece = try tx.first(
            "select content from school_export_piece where export_id = \(id) and file = \(file.rawValue) and place = \(place)",
            as: Data.self)
        {
            content.append(piece)
            place += 1
        }
        return content
    }
}

extension SchoolExport: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], school: row["school_id"], year: row["year"], withMarks: row["with_marks"], attempts: row["attempts"],
            percent: row["percent"], hasFailed: row["has_failed"], madeAt: row["made_at"],
            summary: row["summary", as: JSON<Summary>?.self]?.value)
    }
}
