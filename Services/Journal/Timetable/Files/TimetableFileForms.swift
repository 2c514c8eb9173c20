import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Tables
import Web

/// Bringing a timetable in: the file, what its names mean, and the decision.
struct TimetableFileForms {
    let database: Database
    let outbox: Outbox

    static let file = Input.file(
        "file", .tr("The file"), accept: ".xlsx,.xls,.ods,.csv,.txt,.xml",
        hint: .tr("The table that hangs in the hall, a list of lessons, or a file of aSc Timetables, FET or XHSTT.")
    ).checked(.tr("Choose a file.")) { file, _ in !file.content.isEmpty }
    static let from = Input.holdsFrom
    static let take = Input.yesWhenSent("take")

    func bring(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let (file, from) = try await visit.formReader().read(Self.file, Self.from)
        let timetable: FileTimetable
        do throws(FileTimetable.Refused) { timetable = try await FileTimetable.read(file.content, name: file.name) } catch {
            throw FieldErrors(Self.file, Self.words(error, visit))
        }
        guard !timetable.lessons.isEmpty else { throw FieldErrors(Self.file, visit.tr("There is no lesson in this file.")) }
        let brought = BroughtFile(id: .v7(at: visit.now), name: file.name, timetable: timetable, from: from)
        try await database.transaction { try brought.save(school: school, by: visit.viewer.personID, at: visit.now, in: $0) }
        return .seeOther(Routes.address("/journal/schools/{school}/timetable-files/{file}", school, brought.id))
    }

    private static func words(_ refused: FileTimetable.Refused, _ visit: Visit) -> String {
        switch refused {
        case .unknownKind: visit.tr("This is none of the files that can be read here.")
        case .notXML(let line): visit.tr("The file is damaged in line %@.", line)
        case .missing(let columns): visit.tr("Columns are missing: %@.", columns.joined(separator: ", "))
        case .noSolution: visit.tr("The file has lessons without places in the week.")
        case .foreign(let sentence): sentence.filled(visit.tr(sentence.text))
        }
    }

    /// What names mean is remembered; with `take` the timetable holds.
    func decide(_ visit: Visit) async throws -> Answer {
        let (school, id) = (try visit.uuid("school"), try visit.uuid("file"))
        let reader = try await visit.formReader()
        let from = try reader.read(Self.from)
        // Nil while nothing was taken; else how many lessons have no class here.
        let left = try await database.transaction { [outbox] tx -> Int? in
            guard let file = try BroughtFile.find(id, school: school, in: tx) else { throw Problem.notFound }
            try BroughtFile(id: id, name: file.name, timetable: file.timetable, from: from)
                .save(school: school, by: visit.viewer.personID, at: visit.now, in: tx)
            var names = try NameIndex(school, in: tx)
            var matched = try MatchedTimetable(file.timetable, names, school: school, in: tx)
            var said: [NameIndex.Name: String] = [:]
            var errors = FieldErrors()
            for name in matched.explained.union(matched.unknown.keys) {
                let input = NameFields.input(name)
                // What nobody has chosen stays open.
                guard reader.has(input), let meaning = reader.read(input, noting: &errors), meaning != NameFields.unanswered else {
                    continue
                }
                if names.can(name, mean: meaning) { said[name] = meaning }
            }
            try errors.throwIfAny()
            try NameIndex.say(said, school: school, in: tx)
            guard reader.has(Self.take) else { return nil }
            names = try NameIndex(school, in: tx)
            matched = try MatchedTimetable(file.timetable, names, school: school, in: tx)
            // TI-3: nothing is saved while it is not known which group is meant.
            if matched.unknown.keys.contains(where: { $0.kind == .group }) {
                throw FieldErrors(["names": visit.tr("Say which groups are meant: nothing is saved before.")])
            }
            try TakeTimetable(school: school, matched: matched, from: from).run(at: visit.now, in: tx)
            try GroupStates.tell(in: tx, outbox: outbox)
            try AnnounceClassDays(school: school).run(at: visit.now, in: tx, outbox: outbox)
            try file.forget(in: tx)
            return matched.homeless
        }
        guard let left else { return .seeOther(Routes.address("/journal/schools/{school}/timetable-files/{file}", school, id)) }
        return .seeOther(
            Routes.address("/journal/schools/{school}/timetable-files", school, query: ["taken": 1, "left": left > 0 ? left : nil]))
    }
}
