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

    private static func from(_ form: Form, _ visit: Visit) throws(FieldErrors) -> Day {
        guard let day = Day(form["from"] ?? ""), abs(day.days(until: visit.today)) <= 400 else {
            throw FieldErrors(["from": visit.tr("A day of this school year or the next.")])
        }
        return day
    }

    func bring(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let form = try await visit.form()
        let from = try Self.from(form, visit)
        guard let file = form.file("file"), !file.content.isEmpty else { throw FieldErrors(["file": visit.tr("Choose a file.")]) }
        let timetable: FileTimetable
        do throws(FileTimetable.Refused) { timetable = try await FileTimetable.read(file.content, name: file.name) } catch {
            throw FieldErrors(["file": Self.words(error, visit)])
        }
        guard !timetable.lessons.isEmpty else { throw FieldErrors(["file": visit.tr("There is no lesson in this file.")]) }
        let brought = BroughtFile(id: .v7(at: visit.now), name: file.name, timetable: timetable, from: from)
        try await database.transaction { try brought.save(school: school, by: visit.viewer.personID, at: visit.now, in: $0) }
        return .seeOther("/journal/schools/\(school.text)/timetable-files/\(brought.id.text)")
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
        let form = try await visit.form()
        let from = try Self.from(form, visit)
        // Nil while nothing was taken; else how many lessons have no class here.
        let left = try await database.transaction { [outbox] tx -> Int? in
            guard let file = try BroughtFile.find(id, school: school, in: tx) else { throw Problem.notFound }
            try BroughtFile(id: id, name: file.name, timetable: file.timetable, from: from)
                .save(school: school, by: visit.viewer.personID, at: visit.now, in: tx)
            var names = try NameBook(school, in: tx)
            var matched = try MatchedTimetable(file.timetable, names, school: school, in: tx)
            var said: [NameBook.Name: String] = [:]
            for name in matched.explained.union(matched.unknown.keys) {
                // What nobody has chosen stays open.
                if let meaning = form[NameFields.name(name)], meaning != "?", names.can(name, mean: meaning) { said[name] = meaning }
            }
            try NameBook.say(said, school: school, in: tx)
            guard form["take"] != nil else { return nil }
            names = try NameBook(school, in: tx)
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
        let root = "/journal/schools/\(school.text)/timetable-files"
        return .seeOther(left.map { "\(root)?taken=1" + ($0 > 0 ? "&left=\($0)" : "") } ?? "\(root)/\(id.text)")
    }
}
