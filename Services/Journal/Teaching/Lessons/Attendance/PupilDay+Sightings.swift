import Directory
import Events
import Foundation
import Kernel

/// What has seen a pupil at school. The class's page, the head's page and Access all go by these records.
extension PupilDay {
    /// The register of lessons that are not held at the school does not say who is there.
    var areLessonsAtSchool: Bool { !staysHome || learning?.lessons == .atSchool }

    /// His records other than passages, and the end of his own lessons and groups.
    func presence(of pupil: UUID) -> PersonPresence { PersonPresence(personID: pupil, records: records, dayEndsAt: dayEndsAt) }

    /// His passages and records, without those that only a roll call heeds.
    var sightings: Sightings {
        let passed: [PresenceRecord] = passages.map {
            PresenceRecord(kind: $0.isEntering ? .entry : .exit, second: $0.time.minutes * 60 + $0.seconds)
        }
        return Sightings(passed + records.filter { $0.isDoubtful != true }, dayEndsAt: dayEndsAt)
    }

    /// Returns the record that says where he is at a time.
    package func sighting(at time: TimeOfDay) -> PresenceRecord? { sightings.state(at: Self.second(at: time)).record }

    /// Returns the last second of a minute, by which everything that a page shows for that minute has happened.
    static func second(at time: TimeOfDay) -> Int { time.minutes * 60 + 59 }

    /// Returns nil if nothing has seen him.
    func sightedPlace(_ state: Sightings.State) -> Place? {
        switch state {
        case .inside(let record): .here(since: record.kind == .entry ? known(record.time) : nil)
        case .left(let record): .left(record.time)
        case .inDoubt(let record), .over(let record): record.kind.isSighting ? .finished : nil
        case .unseen: nil
        }
    }

    private var dayEndsAt: TimeOfDay? {
        [areLessonsAtSchool ? lessonsEndAt : nil, groupsEndAt].compactMap(\.self).max()
    }

    private var records: [PresenceRecord] {
        var all: [PresenceRecord] = trips.map { PresenceRecord(.release, at: $0.leaves ?? .midnight) }
        for lesson in lessons where areLessonsAtSchool && !lesson.isByGateAlone {
            guard let isMissed = lesson.isMissed else { continue }
            let isReleased: Bool = lesson.state == .excused || note(for: lesson) != nil
            let kind: PresenceKind = !isMissed ? .lesson : isReleased ? .release : lesson.hasMark ? .absenceWithMark : .absence
            all.append(PresenceRecord(kind: kind, second: lesson.starts.minutes * 60, isFromEmptyCell: lesson.register != nil))
            if let second = lesson.seenSecond, !isMissed { all.append(PresenceRecord(kind: .lesson, second: second)) }
        }
        if let seenAt { all.append(PresenceRecord(.classTeacher, at: seenAt)) }
        all += otherRecords
        // The door list does not await a child of whom working gates say that he has not come.
        return isGateInUse && !all.contains(where: \.kind.isSighting) ? all.filter { $0.kind != .awaitedAtDoor } : all
    }
}

extension PupilDay.Passage {
    init(
        at moment: Date, _ zone: SchoolZone, isEntering: Bool, building: UUID? = nil, isByHand: Bool = false, isTimeUnknown: Bool = false
    ) {
        self.init(
            time: zone.timeOfDay(of: moment), isEntering: isEntering, building: building, isByHand: isByHand,
            seconds: zone.second(of: moment) % 60, isTimeUnknown: isTimeUnknown)
    }
}
