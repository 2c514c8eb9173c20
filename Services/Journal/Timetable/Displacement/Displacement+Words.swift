import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The part of a preview that says what moves with a change of lessons.
struct DisplacementView: Encodable, Sendable, Equatable {
    let heading: String
    let count: Int
    let lines: [String]

    /// Returns nil if the change displaces nothing.
    static func of(
        _ heading: String, from before: SchoolTimetable, to after: SchoolTimetable, classes: [UUID]? = nil, _ visit: Visit,
        in tx: borrowing Transaction
    ) throws -> DisplacementView? {
        let displacement: Displacement = try Displacement(
            from: before, to: after, classes: classes, isPreview: true, now: visit.now, zone: visit.zone, in: tx)
        let sentences: [(book: PlannedRecords.Book, text: String)] = displacement.sentences(visit)
        guard !sentences.isEmpty else { return nil }
        let records: [ClassRecord] = try Directory.classes(ofSchool: before.school, in: tx)
        let names: [UUID: String] = Dictionary(records.map { ($0.id, $0.name.text) }) { $1 }
        let lines: [String] = sentences.map { book, text in
            let who: [String?] = [names[book.classID], book.groupID.flatMap(before.part)?.title, book.subject]
            return "\(who.compactMap(\.self).joined(separator: ", ")). \(text)"
        }
        return DisplacementView(heading: heading, count: lines.count, lines: lines)
    }
}

extension Displacement {
    /// Returns a sentence for each record that people will find elsewhere; tests come first.
    func sentences(_ visit: Visit) -> [(book: Book, text: String)] {
        func hour(_ place: LessonChange.Place) -> String { "\(visit.format.date(place.day)), \(visit.tr("lesson %@", place.number))" }
        var found: [(book: Book, text: String)] = []
        for test in tests where !test.record.isSettled {
            let title: String = test.record.title
            let from: String = hour(test.record.place)
            guard let target = test.target else {
                found.append(
                    (test.record.book, visit.tr("The test «%@» (%@) leaves the schedule. Its teacher is offered another day.", title, from))
                )
                continue
            }
            let text: String =
                test.record.lostLesson == nil
                ? visit.tr("The test «%@» moves: %@ → %@.", title, from, hour(target))
                : visit.tr("The test «%@» returns to the schedule: %@.", title, hour(target))
            found.append((test.record.book, text))
        }
        for warning in warnings {
            guard let title = warning.record.title else { continue }
            let text: String = visit.tr("Note that «%@» will come after the test «%@», not before it.", title, warning.passed.title)
            found.append((warning.record.book, text))
        }
        for due in nextDues {
            let from: String = visit.format.date(due.former)
            found.append(
                (due.record.book, visit.tr("The due day of «%@» moves: %@ → %@.", due.record.text, from, visit.format.date(due.day))))
        }
        for due in dues {
            let from: String = visit.format.date(due.record.due)
            found.append(
                (due.record.book, visit.tr("The due day of «%@» moves: %@ → %@.", due.record.text, from, visit.format.date(due.day))))
        }
        for move in preparations {
            guard let title = move.record.title, move.isWaiting || move.target.dayAndNumber != move.record.place else { continue }
            let text: String =
                move.isWaiting
                ? visit.tr("No lesson is left for «%@». It waits until there is one.", title)
                : visit.tr("The prepared lesson «%@» moves: %@ → %@.", title, hour(move.record.place), hour(move.target.dayAndNumber))
            found.append((move.record.book, text))
        }
        return found
    }
}

extension SchoolTimetable {
    /// The changes that can displace anything.
    func recentChanges(on today: Day) -> [LessonChange] { changes(heldWithin: (today - Self.farthest)...(today + 800)) }

    /// Returns the timetable of classes as it would be with other lines and changes.
    ///
    /// - Parameter homes: the classes of the groups that it does not know yet.
    func with(lines: [TimetableLine], changes: [LessonChange], homes: [UUID: [UUID]] = [:]) -> SchoolTimetable {
        var known: [UUID: Part] = [:]
        for group in Set(lines.map(\.group) + changes.map(\.group)) where grades[group] == nil {
            known[group] = part(group) ?? homes[group].map { Part(id: group, title: "", classIDs: $0, isWhole: false) }
        }
        return SchoolTimetable(school: school, calendar, ringing, lines: lines, changes: changes, parts: known, grades: grades).following(
            self)
    }

    /// Returns the classes in whose journals the lessons of some groups can stand.
    func journals(of groups: [UUID]) -> [UUID] { Set(groups.flatMap(classes(of:))).filter { grades[$0] != nil }.sorted() }
}
