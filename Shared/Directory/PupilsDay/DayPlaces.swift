public import Foundation
public import Kernel

/// Where a pupil is on one day: the class that the orders give him, and any class in which he began the day before an order moved him.
public struct DayPlaces: Sendable, Equatable, Codable {
    public struct Place: Sendable, Hashable, Codable {
        public let schoolID: UUID
        public let classID: UUID

        public init(schoolID: UUID, classID: UUID) {
            self.schoolID = schoolID
            self.classID = classID
        }
    }

    /// What an order that was entered during the day has done to the place where the pupil began it.
    public enum Move: Sendable, Equatable {
        /// He changes class within the school from this day.
        case classChange
        /// He leaves the school from this day, for another one or for none.
        case departure
        /// He is still at the school, and the order is dated back or cancelled, or belongs to a new school year.
        case correction
        /// The orders say that he had left the school before yesterday, or was never there.
        case earlierDeparture
    }

    /// A place where the pupil began the day, and which he may finish it in.
    public struct Finishing: Sendable, Equatable {
        public let place: Place
        public let move: Move
    }

    /// A stay that includes the day or the day before, or lies between them because its order was replaced on its first day.
    struct Stay: Sendable, Equatable, Codable {
        let place: Place
        let from: Day?
        let until: Day?
        let isComing: Bool

        var days: DayRange { DayRange(from: from, until: until) }
    }

    public let pupilID: UUID
    public let day: Day
    let stays: [Stay]
    let begun: [Place]
    /// The one school to which ``limited(to:)`` has narrowed the answers.
    private var onlySchool: UUID?

    init(pupilID: UUID, day: Day, stays: [Stay], begun: [Place]) {
        self.pupilID = pupilID
        self.day = day
        self.stays = stays
        self.begun = begun
    }

    /// Creates the places of a pupil who spends the whole day in one class.
    public init(of pupil: UUID, on day: Day, in place: Place) {
        self.init(pupilID: pupil, day: day, stays: [Stay(place: place, from: nil, until: nil, isComing: false)], begun: [])
    }

    /// The class that the orders give him. Class lists and counts of pupils go by it.
    public var ordered: Place? { orderedStay.flatMap { isShown($0.place) ? $0.place : nil } }

    /// Whether the order that gives him ``ordered`` is still to be carried out.
    public var isOrderComing: Bool { orderedStay?.isComing == true }

    /// The places where he began the day, at most one at each school. A school that had him yesterday comes first.
    public var finishing: [Finishing] {
        func rank(_ place: Place) -> (Int, UUID) {
            (stays.contains { $0.place.schoolID == place.schoolID && $0.days.includes(day - 1) } ? 0 : 1, place.schoolID)
        }
        return begun.filter(isShown).sorted { rank($0) < rank($1) }.map { Finishing(place: $0, move: move(from: $0)) }
    }

    /// The former and the new class, if he changes class within a school from this day.
    public var classChange: (former: Place, next: Place)? {
        guard let former = finishing.first(where: { $0.move == .classChange }), let ordered else { return nil }
        return (former.place, ordered)
    }

    /// Every class that he has on this day.
    public var classIDs: Set<UUID> { Set((begun.filter(isShown) + [ordered].compactMap(\.self)).map(\.classID)) }

    /// Returns the place where he began the day at a school. Its gates and tills know him until night.
    public func finishing(at school: UUID) -> Finishing? { finishing.first { $0.place.schoolID == school } }

    /// Returns the place where he finishes the day; nil if he spends it in ``ordered``.
    ///
    /// - Parameter seenAt: the schools whose gates or tills have seen him on this day. Only they have a pupil who had left earlier.
    public func began(seenAt: Set<UUID> = []) -> Finishing? {
        finishing.first { $0.move != .earlierDeparture || seenAt.contains($0.place.schoolID) }
    }

    /// Returns the one place where the kitchen and the family expect him.
    public func expected(seenAt: Set<UUID> = []) -> Place? { began(seenAt: seenAt)?.place ?? ordered }

    /// Whether a membership holds. An order of this very day ends it a day earlier, but he finishes the day in his groups.
    public func isMember(during days: DayRange) -> Bool { days.includes(day) || !begun.isEmpty && days.includes(day - 1) }

    /// Returns the same day as one school knows it.
    public func limited(to school: UUID) -> DayPlaces {
        var limited: DayPlaces = self
        limited.onlySchool = school
        return limited
    }

    /// Whether the day follows a day of August. Nobody begins a school year in last year's class.
    public var opensSchoolYear: Bool { (day - 1).month == 8 }

    private var orderedStay: Stay? { stays.first { $0.days.includes(day) } }

    private func isShown(_ place: Place) -> Bool { place.schoolID == onlySchool ?? place.schoolID }

    private func move(from place: Place) -> Move {
        guard let next = orderedStay, next.place.schoolID == place.schoolID else {
            return stays.contains { $0.place.schoolID == place.schoolID } ? .departure : .earlierDeparture
        }
        let endedYesterday: Bool = stays.contains { $0.place == place && $0.until == day - 1 && !$0.days.isEmpty }
        return endedYesterday && next.place != place && !opensSchoolYear ? .classChange : .correction
    }
}
