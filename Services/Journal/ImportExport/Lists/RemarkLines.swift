import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Collects and writes imported teachers' notes: remarks for parents only (JR-15), comments for both (JR-16).
struct RemarkLines {
    private struct Words {
        let id: UUID
        let person: UUID
        let day: Day
        let subject: String?
        let text: String
        let by: UUID?
        let byName: String
        let at: Date
    }

    private let held: HeldLessons
    private let time: ListedTime
    private let names: TeacherNames
    /// The staff members whom the lines name, keyed by staff number.
    private let staff: [String: PersonRecord]
    private var remarks: [UUID: Words] = [:]
    private var comments: [UUID: Words] = [:]

    init(_ held: HeldLessons, _ time: ListedTime, _ lines: [PupilLine], in transaction: borrowing Transaction) throws {
        self.held = held
        self.time = time
        names = try TeacherNames(of: held.timetable, in: transaction)
        var staff: [String: PersonRecord] = [:]
        for number in Set(lines.compactMap { $0.fields["teacher"] }) {
            staff[number] = try ListedStaff.find(number, at: held.timetable.school, in: transaction)
        }
        self.staff = staff
    }

    mutating func add(_ line: PupilLine, on day: Day) throws(PupilLine.Refused) {
        let fields = line.fields
        let pupil = line.pupil
        guard let text = fields["text"], text.count <= Remark.longest else { throw .init("write up to \(Remark.longest) characters") }
        // Nothing is guessed here: what is meant for the parents must never reach the pupil.
        let reader = fields["for"]?.lowercased() ?? ""
        guard ["parents", "both"].contains(reader) else { throw .init("«\(reader)» is neither parents nor both: who is to read it?") }
        let slots = held.slots(of: pupil.schoolClass, on: day)
        let slot = fields["subject"].flatMap { subject in slots.first { $0.subject.lowercased() == subject.lowercased() } }
        let named = fields["teacher"].flatMap { staff[$0] }
        let teacher = fields["teacher"] == nil ? slot.flatMap { held.teachers(of: $0, to: pupil.schoolClass).first } : named?.id
        // The same words of the same day are one, however often they are brought in.
        let words = Words(
            id: .derived(from: pupil.id, "\(reader) \(day) \(text)"), person: pupil.id, day: day,
            subject: slot?.subject ?? fields["subject"],
            text: text, by: teacher,
            // Who has left the school is on no list of its staff: he is named as the old system named him.
            byName: named?.name.initials ?? fields["teacher"] ?? teacher.flatMap { names.byID[$0] } ?? "Школа",
            at: time.of((slot ?? slots.last)?.number, of: pupil.schoolClass, on: day))
        if reader == "parents" { remarks[words.id] = words } else { comments[words.id] = words }
    }

    func write(school: UUID, in transaction: borrowing Transaction, outbox: Outbox) throws {
        let remarks = try insert(remarks, into: "remark", school, in: transaction).map { words -> (day: Day, event: RemarkChanged) in
            let event = RemarkChanged(
                remarkID: words.id, version: 1, personID: words.person, day: words.day, subject: words.subject, text: words.text,
                by: words.byName,
                at: words.at, ended: false)
            return (words.day, event)
        }
        let comments = try insert(comments, into: "comment", school, in: transaction).map { words -> (day: Day, event: CommentChanged) in
            let event = CommentChanged(
                commentID: words.id, version: 1, personID: words.person, day: words.day, subject: words.subject, text: words.text,
                by: words.byName, at: words.at, ended: false)
            return (words.day, event)
        }
        try time.publish(remarks, by: outbox, in: transaction)
        try time.publish(comments, by: outbox, in: transaction)
    }

    /// Inserts the notes into the table, and returns the ones that were not stored before.
    private func insert(
        _ words: [UUID: Words], into table: String, _ school: UUID, in transaction: borrowing Transaction
    ) throws -> [Words] {
        guard !words.isEmpty else { return [] }
        let all = Array(words.values)
        return try transaction.rows(
            """
            insert into \(unescaped: table)
                (id, school_id, person_id, day, subject, body, written_by, written_by_name, written_at)
            select id, \(school), person, day, subject, body, coalesce(teacher, \(school)), name, at
            from unnest(\(all.map(\.id)), \(all.map(\.person)), \(all.map(\.day)), \(all.map(\.subject)), \(all.map(\.text)), \(all.map(\.by)),
                \(all.map(\.byName)), \(all.map(\.at))) as listed (id, person, day, subject, body, teacher, name, at)
            on conflict (id) do nothing returning id
            """, as: UUID.self
        ).compactMap { words[$0] }
    }
}
