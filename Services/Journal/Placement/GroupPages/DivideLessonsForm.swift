import Directory
import Foundation
import JournalCore
import Kernel
import Messaging
import Postgres
import Web

/// Divides the lessons of a class that has been divided into groups. Sent again, the form changes nothing.
struct DivideLessonsForm {
    struct Fields: Inputs {
        let subject = Input.storedName("subject")
        let from = Input.holdsFrom
        /// The teacher of each group; `{row}` is the group's ID.
        let teacher = Input.identifier("teacher-{row}").explained(.tr("Choose a teacher of the school.")).optional
        /// The room of each group; `{row}` is the group's ID.
        let room = Input.line("room-{row}", maximumLength: 80).optional
        let anyway = Input.anyway
    }

    static let inputs = Fields()

    let database: Database
    let outbox: Outbox

    func save(_ visit: Visit) async throws -> Answer {
        let schoolClass = try visit.uuid("class")
        let reader = try await visit.formReader()
        let inputs = Self.inputs
        try await database.transaction { [outbox] tx in
            guard let school = try Directory.schoolClass(schoolClass, in: tx)?.schoolID else { throw Problem.notFound }
            try StudyGroups.lock(school, in: tx)
            try TimetableLine.lock(school: school, in: tx)
            guard let division = try DivideLessons(reader[inputs.subject] ?? "", of: schoolClass, on: visit.today, in: tx) else { return }
            let (from, teaching) = try Self.read(reader, division, try Planner(school, in: tx))
            let added = try division.run(from: from, teaching, in: tx)
            if !reader.has(inputs.anyway) { try Self.refuseClashes(of: added, from: from, school, visit, in: tx) }
            try FollowTimetable(school: school).run(at: visit.now, in: tx)
            try GroupStates.tell(in: tx, outbox: outbox)
            try AnnounceClassDays(school: school).run(at: visit.now, in: tx, outbox: outbox)
        }
        return .seeOther(Routes.address("/journal/classes/{class}/groups", schoolClass, query: ["saved": 1]))
    }

    private static func read(
        _ reader: FormReader, _ division: DivideLessons, _ planner: Planner
    ) throws -> (from: Day, teaching: [UUID: DivideLessons.Teaching]) {
        let visit = reader.visit
        var errors = FieldErrors()
        var teaching: [UUID: DivideLessons.Teaching] = [:]
        for group in division.groups {
            let input = inputs.teacher.row(group.id.text)
            let teacher = reader.read(input, noting: &errors)
            if let teacher, !planner.mayTeach(teacher) { errors[input] = visit.tr("Choose a teacher of the school.") }
            teaching[group.id] = .init(teacher: teacher, room: reader.read(inputs.room.row(group.id.text), noting: &errors))
        }
        let from = try reader.read(inputs.from, besides: errors)
        guard from >= division.earliest else {
            let day = visit.format.date(division.earliest, thisYear: visit.today.year)
            throw FieldErrors(inputs.from, visit.tr("From %@ at the earliest: what is past, recorded or substituted stays as it is.", day))
        }
        guard division.isAtSameHours(from: from) else {
            throw FieldErrors(inputs.from, visit.tr("The classes have this subject at different hours. Give them the same hours first."))
        }
        return (from, teaching)
    }

    /// Throws if the added timetable lines clash with others.
    /// It runs after they are written, so that the groups are checked against each other too.
    private static func refuseClashes(
        of added: [TimetableLine], from day: Day, _ school: UUID, _ visit: Visit, in transaction: borrowing Transaction
    ) throws {
        let planner = try Planner(school, in: transaction)
        let clashes = try LineClashes(planner.timetable, from: day, in: transaction)
        var sentences: [String] = []
        for line in added {
            for clash in clashes.of(line, learning: planner.timetable.part(line.group)) {
                let sentence = "\(DivideLessonsOffer.hour(of: line, visit)): \(planner.words(clash, visit))"
                if !sentences.contains(sentence) { sentences.append(sentence) }
            }
        }
        if !sentences.isEmpty { throw FieldErrors(["clash": sentences.joined(separator: "; ")]) }
    }
}

/// The form of ``DivideLessonsForm`` on a class's page, shown while the timetable has a divided subject for the whole
/// class.
struct DivideLessonsOffer: Encodable, Sendable, Equatable {
    struct Group: Encodable, Sendable, Equatable {
        let fields: [Field]
    }

    let action: String
    /// The undivided lessons of the week.
    let hours: String
    let groups: [Group]
    let holdsFrom: Field
    let clash: String?

    /// - Parameters:
    ///   - named: who teaches each group already.
    ///   - choices: who can be chosen to teach.
    init(
        _ division: DivideLessons, of schoolClass: UUID, id: String, named: [UUID: UUID], choices: [PersonRecord], _ form: FormRenderer
    ) {
        let inputs = DivideLessonsForm.inputs
        let visit = form.visit
        action = Routes.address("/journal/classes/{class}/divided-lessons", schoolClass)
        hours = division.lines.map { Self.hour(of: $0, visit) }.reduce(into: [String]()) { if !$0.contains($1) { $0.append($1) } }
            .joined(separator: "; ")
        // The present teachers are proposed for the groups that have none.
        var free = division.lines.flatMap(\.teachers).filter { !named.values.contains($0) }
        groups = division.groups.map { group in
            let teacher = named[group.id] ?? free.first
            free.removeAll { $0 == teacher }
            let row = group.id.text
            return Group(fields: [
                form.field(
                    inputs.teacher.row(row), teacher, among: choices.map { ($0.id, $0.name.initials) }, blank: visit.tr("not named"),
                    label: visit.tr("Teacher of the lessons: %@", group.title), id: "lessons-teacher-\(row)"),
                form.field(inputs.room.row(row), label: visit.tr("Room: %@", group.title)),
            ])
        }
        holdsFrom = form.field(inputs.from, division.earliest, id: "lessons-from-\(id)")
        clash = form.errors["clash"]
    }

    /// Returns a line's weekday and lesson number: `вторник, урок 3`.
    static func hour(of line: TimetableLine, _ visit: Visit) -> String {
        "\(visit.format.weekday(visit.today.monday + line.weekday - 1)), \(visit.tr("lesson %@", line.number))"
    }
}
