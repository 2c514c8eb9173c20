import Directory
import Foundation
import Kernel
import Lists
import Messaging
import Postgres
import Tables
import Web

/// Handles the forms that import a timetable: uploading the file, mapping its names, and accepting it.
struct TimetableFileForms {
    let database: Database
    let outbox: Outbox

    static let file = Input.file(
        "file", .tr("The file"), accept: ".xlsx,.xls,.ods,.csv,.txt,.xml",
        hint: .tr("The table that hangs in the hall, a list of lessons, or a file of aSc Timetables, Untis (GPU001), FET or XHSTT.")
    ).checked(.tr("Choose a file.")) { file, _ in !file.content.isEmpty }
    static let from = Input.holdsFrom
    static let take = Input.yesWhenSent("take")

    func bring(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let (file, from) = try await visit.formReader().read(Self.file, Self.from)
        let timetable = try await read(file.content, file.name, visit) { FieldErrors(Self.file, $0) }
        let (person, now) = (visit.viewer.personID, visit.now)
        let id = try await database.transaction { tx in
            let id =
                timetable.hasDoubts == true
                ? try BroughtList.keep(file, at: BroughtFile.door, school, about: "", by: person, now: now, in: tx) : UUID.v7(at: now)
            try BroughtFile(id: id, name: file.name, timetable: timetable, from: from).save(school: school, by: person, at: now, in: tx)
            return id
        }
        return .seeOther(Routes.address("/journal/schools/{school}/timetable-files/{file}", school, id))
    }

    /// Reads a file by the school's bells and names of columns. One without a lesson is refused with the cause.
    private func read(_ content: Data, _ name: String, _ visit: Visit, refusal: (String) -> FieldErrors) async throws -> FileTimetable {
        let school = try visit.uuid("school")
        let (bells, names) = try await database.read { (try Self.bells(of: school, in: $0), try ColumnNames.of(school, in: $0)) }
        let timetable: FileTimetable
        do throws(FileTimetable.Refused) {
            timetable = try await FileTimetable.read(content, name: name, columns: names.callsColumns(of: LessonList.kind), bells: bells)
        } catch {
            throw refusal(Self.words(error, visit))
        }
        guard !timetable.lessons.isEmpty else {
            throw refusal("\(visit.tr("There is no lesson in this file.")) \(visit.tr(timetable.whyEmpty))")
        }
        return timetable
    }

    /// Returns the page that asks what the ambiguous columns of an uploaded list mean.
    func columns(_ visit: Visit, errors: FieldErrors = FieldErrors()) async throws -> ColumnsPage {
        let (school, (file, list, question)) = (try visit.uuid("school"), try await doubted(visit))
        return try await question.page(
            visit, about: try await TableFile.read(list.content, name: list.fileName),
            at: Routes.address("/journal/schools/{school}/timetable-files/{file}", school, file.id),
            another: Routes.address("/journal/schools/{school}/timetable-files", school), section: "timetable", wrong: errors)
    }

    /// Remembers what stands in the columns, and reads the list anew.
    func nameColumns(_ visit: Visit) async throws -> Answer {
        let (school, (file, list, question)) = (try visit.uuid("school"), try await doubted(visit))
        try await question.take(visit, about: try await TableFile.read(list.content, name: list.fileName), database)
        let timetable = try await read(list.content, list.fileName, visit) { FieldErrors(["form": $0]) }
        let anew = BroughtFile(id: file.id, name: file.name, timetable: timetable, from: file.from)
        try await database.transaction { try anew.save(school: school, by: visit.viewer.personID, at: visit.now, in: $0) }
        return .seeOther(Routes.address("/journal/schools/{school}/timetable-files/{file}", school, file.id))
    }

    private func doubted(_ visit: Visit) async throws -> (BroughtFile, BroughtList, ColumnQuestion) {
        let (school, id) = (try visit.uuid("school"), try visit.uuid("file"))
        return try await database.read { tx in
            guard let file = try BroughtFile.find(id, school: school, in: tx), let list = try BroughtFile.list(id, school: school, in: tx)
            else { throw Problem.notFound }
            let names = try ColumnNames.of(school, in: tx)
            return (file, list, ColumnQuestion(school: school, kinds: [.init(LessonList.kind, "Timetable")], names: names))
        }
    }

    /// Returns the lookup of a lesson's number by its start time. An unknown class gets the school's usual bells.
    private static func bells(of school: UUID, in transaction: borrowing Transaction) throws -> FoundLesson.Bells {
        let bells = try SchoolBells.of(school: school, in: transaction)
        let classes = Dictionary(try Directory.classes(ofSchool: school, in: transaction).map { ($0.name, $0.id) }) { $1 }
        return { name, weekday, starts in
            let own = ClassName(name).flatMap { classes[$0] }.map { bells.bells(of: $0, on: weekday, nil) }
            return (own ?? bells.usual).first { $0.value.starts == starts }?.key
        }
    }

    private static func words(_ refused: FileTimetable.Refused, _ visit: Visit) -> String {
        switch refused {
        case .unknownKind: "\(visit.tr("This is none of the files that can be read here.")) \(visit.tr(FileTimetable.noGrid))"
        case .notXML(let line): visit.tr("The file is damaged in line %@.", line)
        case .missing(let columns): visit.tr("Columns are missing: %@.", columns.joined(separator: ", "))
        case .noSolution: visit.tr("The file has lessons without places in the week.")
        case .foreign(let sentence): visit.tr(sentence)
        }
    }

    /// Saves the meanings chosen for the file's names and, if `take` was sent, puts the timetable into force.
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
