import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// Writing, correcting and taking back remarks and comments.
package struct RemarkForm {
    package static let inputs = RemarkInputs()
    let database: Database
    let outbox: Outbox

    package init(database: Database, outbox: Outbox) {
        self.database = database
        self.outbox = outbox
    }

    /// The outcome of a form, which the next page reports.
    enum Done: String, CaseIterable {
        case written, repeated, corrected, withdrawn

        var words: String {
            switch self {
            case .written: "It is written down."
            case .repeated: "This is written down already; it was not added a second time."
            case .corrected: "It is corrected."
            case .withdrawn: "It is taken back."
            }
        }
    }

    /// Returns the pupil, his class's timetable and his groups. The route has checked that the user teaches him.
    static func pupil(
        _ child: UUID, in transaction: borrowing Transaction
    ) throws -> (record: ChildRecord, timetable: SchoolTimetable, groups: OwnGroups) {
        guard let record = try Directory.child(child, in: transaction), let schoolClass = record.classID else { throw Problem.notFound }
        let timetable = try SchoolTimetable.of(school: record.schoolID, only: schoolClass, in: transaction)
        return (record, timetable, try OwnGroups.of([child], in: transaction))
    }

    /// Returns the text that names a lesson in a remark's form: its day and number, then a meeting's group or a ``NamedLesson``.
    static func name(of key: LessonKey, subject: String) -> String {
        "\(key.day)/\(key.number)/" + (key.isMeeting ? key.classID.text : "\(key.lessonID.text)/\(subject)")
    }

    /// Returns the pupil's lesson that a text such as `2026-11-20/3` names; nil if he has no such lesson.
    static func lesson(
        _ text: String, of pupil: ChildRecord, _ timetable: SchoolTimetable, _ groups: OwnGroups
    ) -> (key: LessonKey, slot: SchoolTimetable.Slot)? {
        let parts = text.split(separator: "/", maxSplits: 3)
        if parts.count == 4, let day = Day(String(parts[0])), let id = UUID(uuidString: String(parts[2])), let schoolClass = pupil.classID {
            guard let found = NamedLesson(id: id, subject: String(parts[3])).find(of: schoolClass, near: day, in: timetable) else {
                return nil
            }
            return lesson("\(found.key.day)/\(found.key.number)", of: pupil, timetable, groups).flatMap { $0.key.lessonID == id ? $0 : nil }
        }
        if parts.count == 3, let day = Day(String(parts[0])), let number = Int(parts[1]), ClubLessons.numbers.contains(number),
            let club = UUID(uuidString: String(parts[2])).flatMap(timetable.clubs.group),
            groups.stays(of: pupil.id).contains(where: { $0.groupID == club.id && $0.isThere(on: day) })
        {
            let slot: SchoolTimetable.Slot = SchoolTimetable.Slot(number: number, subject: club.subject, rooms: [], teachers: [])
            return (slot.key(in: club.id, on: day), slot)
        }
        guard parts.count == 2, let day = Day(String(parts[0])), let number = Int(parts[1]), let schoolClass = pupil.classID,
            let slot = groups.own(timetable.slots(of: schoolClass, on: day), of: pupil.id, in: schoolClass, on: day, by: timetable)
                .first(where: { $0.number == number })
        else { return nil }
        return (slot.key(in: schoolClass, on: day), slot)
    }

    package func write(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let inputs = Self.inputs
        let reader = try await visit.formReader()
        var errors = FieldErrors()
        guard let text = reader.read(inputs.text, noting: &errors) else {
            return .page(try await RemarkPage(for: visit, database, typed: reader.form, errors: errors), .unprocessableContent)
        }
        let id = reader.form.newID("remark", of: child, token: inputs.token.name, at: visit.now)
        let corrected = reader[inputs.corrected]
        let lesson = reader[inputs.lesson]
        let isForParentsOnly = inputs.isForParentsOnly(reader)
        let outcome = try await database.transaction { [outbox] tx -> WriteRemark.Outcome in
            let (record, timetable, groups) = try Self.pupil(child, in: tx)
            // Words for the parents never take the place of words that the pupil reads.
            if let old = try corrected.flatMap({ try Remark.own($0, about: child, by: visit.viewer.personID, in: tx) }),
                old.isForParentsOnly == isForParentsOnly
            {
                try old.change(to: text, in: tx, outbox: outbox)
                return .written
            }
            try FormTokens.note(reader.form, made: id, as: "remark", visit, in: tx)
            let name = try Directory.person(visit.viewer.personID, in: tx)?.name.initials ?? visit.viewer.name
            return try WriteRemark(
                id: id, school: record.schoolID, person: child, day: visit.today,
                subject: Self.lesson(lesson ?? "", of: record, timetable, groups)?.slot.subject, text: text,
                isForParentsOnly: isForParentsOnly, by: visit.viewer.personID, byName: name
            ).run(at: visit.now, in: tx, outbox: outbox)
        }
        switch outcome {
        case .written: return Self.back(child, lesson, corrected == nil ? .written : .corrected)
        case .repeated: return Self.back(child, lesson, .repeated)
        case .differs(let before): return .page(try await RemarkPage(for: visit, database, typed: reader.form, before: before), .conflict)
        }
    }

    package func correct(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let id = try visit.uuid("remark")
        let reader = try await visit.formReader()
        var errors = FieldErrors()
        guard let text = reader.read(Self.inputs.text, noting: &errors) else {
            let page = try await RemarkPage(for: visit, database, typed: reader.form, errors: errors, corrected: id)
            return .page(page, .unprocessableContent)
        }
        try await change(id, of: child, to: text, visit)
        return Self.back(child, reader[Self.inputs.lesson], .corrected)
    }

    package func withdraw(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        try await change(try visit.uuid("remark"), of: child, to: nil, visit)
        return Self.back(child, visit.query(Self.inputs.lesson), .withdrawn)
    }

    private func change(_ id: UUID, of child: UUID, to text: String?, _ visit: Visit) async throws {
        try await database.transaction { [outbox] tx in
            _ = try Self.pupil(child, in: tx)
            guard let remark = try Remark.own(id, about: child, by: visit.viewer.personID, in: tx) else { throw Problem.notFound }
            try remark.change(to: text, in: tx, outbox: outbox)
        }
    }

    private static func back(_ child: UUID, _ lesson: String?, _ done: Done) -> Answer {
        let lesson = lesson?.isEmpty == false ? lesson : nil
        return .seeOther(Routes.address("/journal/children/{child}/remarks", child, query: ["done": done.rawValue, "lesson": lesson]))
    }
}
