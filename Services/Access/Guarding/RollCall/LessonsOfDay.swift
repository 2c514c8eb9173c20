import Directory
import Foundation
import Kernel
import Postgres

/// The lessons of a school's classes on a day, from which a roll call learns each pupil's hours.
struct LessonsOfDay {
    /// The minutes of the day that a pupil spends with one class.
    struct Part {
        let pupil: UUID
        let classID: UUID
        let minutes: [Range<Int>]
        /// Whether the class's school day stands in for its timetable.
        var isWithoutTimetable: Bool = false
    }

    private struct Mark {
        let number: Int
        let isAbsent: Bool
        let lessonID: UUID?
    }

    let school: UUID
    let day: Day
    let byClass: [UUID: [PupilsDay.Lesson]]
    let calendar: SchoolDays

    /// Returns the pupils' minutes at school by their own lessons and groups, their parents' notes, their trips and their teachers' marks.
    ///
    /// On the day of a move each class is a day by itself: it has its own marks, and may be in another building.
    func minutes(of pupils: [DayPlaces], _ afternoons: [UUID: Afternoon], in tx: borrowing Transaction) throws -> [Part] {
        guard !pupils.isEmpty else { return [] }
        let dividedClasses: Set<UUID> = Set(byClass.filter { $0.value.contains { $0.groupID != nil } }.keys)
        let divided: [DayPlaces] = pupils.filter { !$0.classIDs.isDisjoint(with: dividedClasses) }
        let groups: [Day: [UUID: [UUID: String]]] = try [
            day: Directory.groups(beside: divided.map(\.pupilID), on: day, in: tx),
            day - 1: Directory.groups(beside: divided.filter { !$0.finishing.isEmpty }.map(\.pupilID), on: day - 1, in: tx),
        ]
        let notes: [(UUID, JSON<ExcusedHours.Note>)] = try tx.rows(
            """
            select person_id, \(PupilsDay.noteJSON) from noted_absence n
            where school_id = \(school) and until_on >= \(day) and from_on <= \(day) and not ended
            """, as: UUID.self, JSON<ExcusedHours.Note>.self)
        let trips: [TripPlace] = try TripPlace.of(school: school, on: day, in: tx)
        let marks: [UUID: [Mark]] = try marks(of: pupils.map(\.pupilID), in: tx)
        return pupils.flatMap { places -> [Part] in
            let pupil: UUID = places.pupilID
            let ownNotes: [ExcusedHours.Note] = notes.filter { $0.0 == pupil }.map(\.1.value)
            let his = DayOfPupil<PupilsDay.Lesson>(places.limited(to: school), notes: ownNotes) {
                .init(lessons: byClass[$0.classID] ?? [], groups: groups[$1]?[pupil] ?? [:], calendar: calendar)
            }
            guard let first = his.former ?? his.ordered else { return [] }
            var whole = PupilsDay(his)
            whole.afternoon = afternoons[pupil] ?? Afternoon()
            whole.trips = trips.filter { $0.personID == pupil }.map {
                PupilsDay.Trip(leaves: $0.from == day ? $0.leavesAt : nil, returns: $0.until == day ? $0.returnsAt : nil)
            }
            var days: [(classID: UUID, day: PupilsDay)] = [(first.place.classID, whole)]
            if let next = his.ordered, !whole.laterLessons.isEmpty {
                days.append((next.place.classID, PupilsDay(lessons: whole.laterLessons, absences: whole.absences, trips: whole.trips)))
            }
            let attended: [DayOfPupil<PupilsDay.Lesson>.Part?] = [
                first, his.former != nil && his.ordered?.isOwn == true ? his.ordered : nil,
            ]
            let unlisted: [Part] = attended.compactMap { part in
                guard let part, part.lessons.isEmpty, let hours = part.learning.unlistedHours else { return nil }
                let minutes: [Range<Int>] = whole.minutesAtSchool(within: hours, notes: ownNotes)
                return Part(pupil: pupil, classID: part.place.classID, minutes: minutes, isWithoutTimetable: true)
            }
            let listed: [Part] = days.map { classID, own in
                let absences: [Int: Bool] = Self.absences(marks[pupil] ?? [], in: his.former == nil ? nil : own.lessons)
                return Part(pupil: pupil, classID: classID, minutes: own.minutesAtSchool(marks: absences))
            }
            return listed + unlisted
        }
    }

    private func marks(of pupils: [UUID], in tx: borrowing Transaction) throws -> [UUID: [Mark]] {
        try tx.rows(
            """
            select person_id, lesson_number, is_absent, lesson_id from noted_attendance
            where person_id = any(\(pupils)) and day = \(day) and is_absent is not null
            """, as: UUID.self, Int.self, Bool.self, UUID?.self
        ).reduce(into: [:]) { $0[$1.0, default: []].append(Mark(number: $1.1, isAbsent: $1.2, lessonID: $1.3)) }
    }

    /// Returns whether a pupil is marked absent, by the lesson's number.
    ///
    /// - Parameter lessons: one class's lessons, on a day with two classes that number theirs alike. Without IDs the number decides.
    private static func absences(_ marks: [Mark], in lessons: [PupilsDay.Lesson]?) -> [Int: Bool] {
        marks.reduce(into: [:]) { found, mark in
            if let lessons, let id = mark.lessonID, !lessons.contains(where: { $0.id == nil || $0.id == id }) { return }
            found[mark.number] = (found[mark.number] ?? true) && mark.isAbsent
        }
    }
}
