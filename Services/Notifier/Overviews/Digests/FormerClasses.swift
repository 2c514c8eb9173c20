import Directory
import Foundation
import Kernel
import Postgres

/// The classes in which children spent the days of a week before they moved.
struct FormerClasses: Sendable {
    /// By child, oldest first. A day that he began in a class belongs to it.
    private(set) var places: [UUID: [Itinerary.Place]] = [:]
    /// By child, his first day in the present class, where he has been in another.
    private(set) var moves: [UUID: Day] = [:]

    /// By child, the first day of his earliest stay, where it is known.
    private(set) var arrivals: [UUID: Day] = [:]

    /// Runs one statement, and a few more if somebody has moved.
    init(of children: [UUID], week: ClosedRange<Day>, in tx: borrowing Transaction) throws {
        var ended: [Day: [ClassStay]] = [:]
        let all: [ClassStay] = try Directory.stays(ofPupils: children, in: tx)
        arrivals = Dictionary(grouping: all, by: \.personID).compactMapValues { (stays: [ClassStay]) -> Day? in
            let firstDays: [Day] = stays.compactMap(\.from)
            return firstDays.count == stays.count ? firstDays.min() : nil
        }
        for stay in all {
            guard let last = stay.until else { continue }
            moves[stay.personID] = last + 1
            if last + 1 >= week.lowerBound { ended[last, default: []].append(stay) }
        }
        guard !ended.isEmpty else { return }
        let begun: [DayPlaces] = try Directory.moves(
            of: ended.values.joined().map(\.personID), during: DayRange(from: week.lowerBound, until: nil), in: tx)
        for (last, stays) in ended.sorted(by: { $0.key < $1.key }) {
            let groups: [UUID: [UUID: String]] = try Directory.groups(beside: stays.map(\.personID), on: last, in: tx)
            let moved: [DayPlaces] = begun.filter { $0.day == last + 1 }
            let noted: [UUID: Set<UUID>] = try Itinerary.notedLessons(of: moved.map(\.pupilID), on: last + 1, in: tx)
            for stay in stays {
                let own: DayPlaces? = moved.first { $0.pupilID == stay.personID && $0.began()?.place.classID == stay.classID }
                places[stay.personID, default: []].append(
                    Itinerary.Place(
                        kind: own == nil ? .last : .begun, schoolID: stay.schoolID, classID: stay.classID, from: stay.from,
                        until: own?.day ?? last, groups: groups[stay.personID] ?? [:], notedLessons: noted[stay.personID], places: own))
            }
        }
    }

    /// Gives the day of a move to the present class where the child had only its lessons.
    mutating func followMoves(of children: [ChildRecord], _ published: PublishedDays) {
        for child in children {
            guard let own = places[child.id], let begun = own.last, let day = begun.until,
                published.ownDay(from: begun)?.former?.isOwn == false
            else { continue }
            places[child.id]?[own.count - 1] = Itinerary.Place(
                kind: .last, schoolID: begun.schoolID, classID: begun.classID, from: begun.from, until: day - 1, groups: begun.groups)
        }
    }

    var classes: [UUID] { places.values.joined().map(\.classID) }
    var groups: [UUID] { places.values.joined().flatMap { ($0.groups ?? [:]).keys } }

    /// Returns nil for a day in the present class.
    func place(of child: UUID, on day: Day) -> Itinerary.Place? { places[child]?.first { $0.includes(day) } }
}
