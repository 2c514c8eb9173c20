import Directory
public import Foundation
import Kernel
public import Postgres
public import Web

/// A file that somebody has attached to something: a message, a note, a piece of homework.
///
/// It has no permission of its own: whoever may read the thing that it is attached to may download it.
public struct AttachedFile: Sendable, Equatable, Identifiable {
    public let id: UUID
    /// The message, note or homework that the file is attached to.
    public let thingID: UUID
    /// The file's name as it was uploaded.
    public let name: String
    /// In bytes.
    public let size: Int
    /// Who attached it, if its metadata could not be removed. Only he is warned that it may name a place.
    var warnedPerson: UUID?

    /// The maximum size of one file, in bytes.
    public static let mostOfOne = 10 << 20
    /// The maximum number of files on one thing.
    public static let maximumPerThing = 10
    /// The maximum size of all files of one person in a service, in bytes.
    public static let mostOfPerson = 300 << 20
    /// The maximum size of a form with files: `book.form(…, most: AttachedFile.mostOfForm)`.
    public static let mostOfForm = 24 << 20
}

// MARK: - Attached

extension AttachedFile {
    /// Returns the bytes of a file as they are stored: without a photo's place, or unchanged if that cannot be removed.
    public static func stored(_ file: FormFile) -> (content: Data, mayHoldPlace: Bool) {
        // A JPEG that is cut short lacks its last marker, and is as readable with it.
        let isJPEG: Bool = file.content.starts(with: [0xFF, 0xD8])
        let clean: CleanFile? = try? CleanFile(isJPEG ? file.content + [0xFF, 0xD9] : file.content)
        return clean.map { ($0.content, false) } ?? (file.content, !file.content.isEmpty)
    }

    /// Cleans and keeps files that came with a form, in the order in which they were chosen.
    ///
    /// - Parameters:
    ///   - field: the form field that shows their errors.
    ///   - thing: what they are attached to.
    /// - Throws: `FieldErrors` in the reader's language; then nothing is kept.
    @discardableResult
    public static func keep(_ files: [FormFile], from field: String, on thing: UUID, for visit: Visit, in tx: borrowing Transaction) throws
        -> [AttachedFile]
    {
        guard !files.isEmpty else { return [] }
        let owner = visit.viewer.personID
        if let large = files.first(where: { $0.content.count > mostOfOne }) {
            throw FieldErrors([
                field: visit.tr("«%@» is too large: a file may have %@ at most.", large.name, visit.format.megabytes(mostOfOne))
            ])
        }
        let there = try tx.first("select count(*) from attached_file where thing_id = \(thing)", as: Int.self) ?? 0
        guard there + files.count <= maximumPerThing else {
            throw FieldErrors([field: visit.tr("%@ files at most can be attached.", maximumPerThing)])
        }
        // Two forms of one person at once must not both find room for the last file.
        try tx.execute("select pg_advisory_xact_lock(hashtext('attached_file'), hashtext(\(owner.text)))")
        let used = try tx.first("select coalesce(sum(size), 0)::bigint from attached_file where added_by = \(owner)", as: Int.self) ?? 0
        guard used + files.map(\.content.count).reduce(0, +) <= mostOfPerson else {
            throw FieldErrors([
                field: visit.tr(
                    "Your files together may have %@ at most. Delete what is not needed any more.", visit.format.megabytes(mostOfPerson))
            ])
        }
        return try files.enumerated().map { index, file in
            let (content, mayHoldPlace) = stored(file)
            // The identifiers keep the order: they grow with time.
            let kept = AttachedFile(
                id: .v7(at: visit.now.addingTimeInterval(Double(index) / 500)), thingID: thing, name: file.name, size: content.count,
                warnedPerson: mayHoldPlace ? owner : nil)
            try tx.execute(
                """
                insert into attached_file (id, thing_id, added_by, name, size, added_at, may_hold_place)
                values (\(kept.id), \(thing), \(owner), \(kept.name), \(kept.size), \(visit.now), \(mayHoldPlace))
                """)
            try tx.execute("insert into attached_content (file_id, content) values (\(kept.id), \(content))")
            return kept
        }
    }

    /// Deletes the files of things that were deleted.
    public static func delete(on things: [UUID], in tx: borrowing Transaction) throws {
        guard !things.isEmpty else { return }
        try tx.execute("delete from attached_file where thing_id = any(\(things))")
    }

    /// Deletes those of the files that are attached to the thing.
    public static func delete(_ ids: [UUID], on thing: UUID, in tx: borrowing Transaction) throws {
        guard !ids.isEmpty else { return }
        try tx.execute("delete from attached_file where id = any(\(ids)) and thing_id = \(thing)")
    }
}

// MARK: - Found

extension AttachedFile {
    /// The files of these things, in the order in which they were attached.
    public static func on(_ things: [UUID], in tx: borrowing Transaction) throws -> [UUID: [AttachedFile]] {
        guard !things.isEmpty else { return [:] }
        let files: [AttachedFile] = try tx.records(
            """
            select id, thing_id, name, size, case when may_hold_place then added_by end as warned_person
            from attached_file where thing_id = any(\(things)) order by added_at, id
            """
        ) { row in
            try AttachedFile(
                id: row["id"], thingID: row["thing_id"], name: row["name"], size: row["size"], warnedPerson: row["warned_person"])
        }
        return Dictionary(grouping: files, by: \.thingID)
    }

    /// The bytes of files that ``on(_:in:)`` has found, by file.
    public static func contents(of files: [AttachedFile], in tx: borrowing Transaction) throws -> [UUID: Data] {
        guard !files.isEmpty else { return [:] }
        let rows = try tx.rows(
            "select file_id, content from attached_content where file_id = any(\(files.map(\.id)))", as: UUID.self, Data.self)
        return Dictionary(rows, uniquingKeysWith: { $1 })
    }

    /// A file as a download; not found unless it is attached to the thing. The caller checks that the reader may read the thing.
    public static func download(_ id: UUID, on thing: UUID, in tx: borrowing Transaction) throws -> Answer {
        let found = try tx.first(
            """
            select f.name, c.content from attached_file f join attached_content c on c.file_id = f.id
            where f.id = \(id) and f.thing_id = \(thing)
            """, as: String.self, Data.self)
        guard let (name, content) = found else { throw Problem.notFound }
        return .download(content, name: name)
    }
}
