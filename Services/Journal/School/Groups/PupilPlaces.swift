import Directory
import Foundation
import Kernel
import Postgres

/// A pupil's class on each day, past or future, so that every week of his diary shows the lessons that he has then.
struct PupilPlaces: Sendable {
    struct Place: Sendable, Hashable {
        let schoolID: UUID
        /// On a day without a class, the pupil's own identifier stands here, and that has no lessons.
        let classID: UUID
    }

    /// How much of a class a pupil's family may see.
    enum Sight: Sendable {
        /// He is or was in the class.
        case everything
        /// He will enter the class within his school: its homework is shown, without files and without boxes to tick.
        case texts
        /// He will enter the class from another school.
        case timetable
    }

    private let child: ChildRecord
    /// The stays, oldest first, with those that orders for later days begin.
    private let stays: [ClassStay]

    /// Reads a pupil's places; nil if he has no class, had none and is given none.
    init?(of child: ChildRecord, in tx: borrowing Transaction) throws {
        self.child = child
        stays = try Directory.stays(ofPupils: [child.id], includingComing: true, in: tx)
        if stays.isEmpty, child.classID == nil { return nil }
    }

    /// Returns a day's place. The first class also has the days before it, because its records may begin earlier.
    func place(on day: Day) -> Place {
        guard let first = stays.first else { return Place(schoolID: child.schoolID, classID: child.classID ?? child.id) }
        let isEarlier: Bool = !first.isComing && day < first.from ?? day
        guard let stay = isEarlier ? first : stays.first(where: { $0.includes(day) }) else {
            return Place(schoolID: child.schoolID, classID: child.id)
        }
        return Place(schoolID: stay.schoolID, classID: stay.classID)
    }

    /// Returns the school at which he has a class on a day.
    func school(on day: Day) -> UUID? {
        let place: Place = place(on: day)
        return place.classID == child.id ? nil : place.schoolID
    }

    /// Returns whether he is at no school on both the first and the last of some days.
    func isAway(from: Day, to: Day) -> Bool { school(on: from) == nil && school(on: to) == nil }

    /// Returns the last day of the latest stay that is over by a day.
    func lastDay(before day: Day) -> Day? { stays.compactMap(\.until).filter { $0 < day }.max() }

    /// Returns the places of a stretch of days, each once.
    func places(from: Day, to: Day) -> [Place] { from <= to ? (from...to).map(place(on:)).withoutRepeats : [] }

    /// Returns how much of a class is shown within some days. A stay gives no right before its order is carried out.
    func sight(of schoolClass: UUID, from: Day, to: Day) -> Sight {
        let own: [ClassStay] = stays.filter { $0.classID == schoolClass && ($0.from ?? to) <= to && from <= $0.until ?? from }
        guard let stay = own.first, own.allSatisfy(\.isComing), child.hasLeft || schoolClass != child.classID else { return .everything }
        return stay.schoolID == child.schoolID && !child.hasLeft ? .texts : .timetable
    }

    /// Returns the classes that may have written about him within these days although he had left: a move may be dated back.
    ///
    /// Those that he left more than two months before are not among them, so that a week costs the same in his tenth year.
    func formerClasses(from: Day, to: Day) -> Set<UUID> {
        Set(stays.filter { stay in !stay.isComing && stay.until.map { from - 63 <= $0 && $0 < to } == true }.map(\.classID))
    }
}
