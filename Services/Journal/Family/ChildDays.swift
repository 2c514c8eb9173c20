import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What each day is for one child, in the class that he has on that day.
struct ChildDays: Sendable {
    let child: UUID
    /// Nil for a child without a class.
    let places: PupilPlaces?
    /// The calendars that have been read, by school.
    let calendars: [UUID: SchoolDays]
    /// The schools that keep their marks and homework in another system, for a reader that shows either.
    var outside: Set<UUID> = []

    /// Returns what a day is for the child; nil if he has no class then, or its school's calendar has not been read.
    func learningDay(_ day: Day) -> LearningDay? {
        guard let place = places?.place(on: day), place.classID != child else { return nil }
        return calendars[place.schoolID]?.learningDay(day, of: place.classID, pupil: child)
    }

    /// Whether the child gets no meals on a day anyway, because he or his class stays at home.
    func areMealsOff(on day: Day) -> Bool { learningDay(day)?.areMealsOff ?? false }

    /// Whether the child is kept at home from a meeting at his own school, which may go on for others.
    func isKept(from meeting: ClubTimetable.Meeting) -> Bool {
        guard let place = places?.place(on: meeting.day), place.schoolID == meeting.group.schoolID, place.classID != child else {
            return false
        }
        return calendars[place.schoolID]?.keeps(child, of: place.classID, from: meeting) == true
    }

    /// Whether the child's curriculum makes a course one of his subjects on a day.
    func isSubject(_ group: ClubTimetable.Group, on day: Day) -> Bool {
        calendars[group.schoolID]?.curricula.own(in: group.id, of: child, on: day) != nil
    }

    /// Returns what his family calls a group on a day: by its subject only if it is one of his.
    func title(of group: ClubTimetable.Group, on day: Day) -> String { isSubject(group, on: day) ? group.subject : group.title }

    /// Returns the child's next day with lessons, in his class or in subjects of his own.
    func schoolDay(after today: Day, in schoolClass: UUID, _ timetable: SchoolTimetable, _ groups: OwnGroups) -> Day? {
        let own: [OwnSubject] = timetable.curricula.subjects(of: child).filter { today < $0.last }
        guard !own.isEmpty else { return timetable.schoolDay(of: schoolClass, after: today) }
        return ((today + 1)...(today + SchoolTimetable.farthest)).first { day in
            !groups.own(timetable.slots(of: schoolClass, on: day), of: child, in: schoolClass, on: day, by: timetable).isEmpty
                || timetable.clubs.meetings(on: day) { isSubject($0, on: day) }.contains { !isKept(from: $0) }
        }
    }

    /// Whether the child's class learns in the first shift on a day, as it does where nothing else is known.
    func isInFirstShift(on day: Day) -> Bool {
        guard let place = places?.place(on: day), let calendar = calendars[place.schoolID] else { return true }
        return calendar.shift(of: place.classID, on: day) == 1
    }

    /// Returns the periods that pages name on some days, each once and with the child's own first and last day.
    func periods(on days: ClosedRange<Day>) -> [HomePeriod] {
        days.compactMap { learningDay($0)?.namedPeriod }.withoutRepeats.map(ownPart(of:))
    }

    /// Returns a period without the days at its ends that do not concern the child, as when he changes class within it.
    func ownPart(of period: HomePeriod) -> HomePeriod {
        func concerns(_ day: Day) -> Bool {
            guard let place = places?.place(on: day), let calendar = calendars[place.schoolID] else { return false }
            return calendar.applies(period, on: day, to: place.classID, pupil: child)
        }
        guard period.first <= period.last else { return period }
        let days: ClosedRange<Day> = period.first...period.last
        guard let first = days.first(where: concerns), let last = days.last(where: concerns) else { return period }
        return HomePeriod(
            id: period.id, kind: period.kind, first: first, last: last, classIDs: period.classIDs, shift: period.shift,
            pupilID: period.pupilID, reason: period.reason, order: period.order, changedAt: period.changedAt)
    }

    /// Whether the lessons that the child has with his class are remote on a day.
    func isRemote(on day: Day) -> Bool {
        guard let learning = learningDay(day), let place = places?.place(on: day) else { return false }
        return (learning.hasOwnLessons ? calendars[place.schoolID]?.learningDay(day, of: place.classID) : learning)?.lessons == .remote
    }

    /// Returns the links of the child's remote lessons, by lesson.
    ///
    /// A pupil who is in no subgroup yet sees the lessons of all of them, but gets none of their links. Neither does he get those of a
    /// class that he has yet to enter.
    func links(
        on days: ClosedRange<Day>, _ timetables: [UUID: SchoolTimetable], _ groups: OwnGroups, in tx: borrowing Transaction
    ) throws -> [UUID: String] {
        guard let places else { return [:] }
        var slots: [UUID: SchoolTimetable.Slot] = [:]
        for day in days where isRemote(on: day) {
            let schoolClass: UUID = places.place(on: day).classID
            guard places.sight(of: schoolClass, from: day, to: day) == .everything else { continue }
            for slot in timetables[schoolClass]?.slots(of: schoolClass, on: day) ?? [] {
                let isMember: Bool = groups.stays(of: child).contains { $0.groupID == slot.part?.id && $0.isThere(on: day) }
                if isMember || slot.part?.isWhole != false { slots[slot.key(in: schoolClass, on: day).lessonID] = slot }
            }
            for group in timetables[schoolClass]?.clubs.groups ?? [] where isSubject(group, on: day) {
                for slot in timetables[schoolClass]?.slots(of: group.id, on: day) ?? [] {
                    slots[slot.key(in: group.id, on: day).lessonID] = slot
                }
            }
        }
        return try LessonLink.of(slots.keys.sorted(), in: tx).reduce(into: [:]) { found, link in
            found[link.key] = slots[link.key].flatMap(link.value.address(for:))
        }
    }
}

extension ChildDays {
    /// Reads the child's places, and takes the calendar of his present school from its timetable.
    init(of child: ChildRecord, _ timetable: SchoolTimetable, in tx: borrowing Transaction) throws {
        self.init(child: child.id, places: try PupilPlaces(of: child, in: tx), calendars: [timetable.school: timetable.schoolDays])
    }
}
