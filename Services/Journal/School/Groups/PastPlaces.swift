import Directory
import Foundation
import Kernel
import Postgres

/// Where a pupil was before he moved, so that the old weeks of his diary show the lessons he had.
struct PastPlaces: Sendable, Equatable {
    struct Place: Sendable, Equatable, Hashable {
        let schoolID: UUID
        let classID: UUID
    }

    /// Each with the first day in the place after it, oldest first.
    private let past: [(place: Place, until: Day)]
    private let present: Place

    init(_ past: [(place: Place, until: Day)], present: Place) {
        self.past = past.sorted { $0.until < $1.until }
        self.present = present
    }

    func place(on day: Day) -> Place { past.first { day < $0.until }?.place ?? present }

    /// The classes that may have given him marks within these days although he had left: a move may be dated back.
    ///
    /// Those that he left more than two months before are not among them, so that a week costs the same in his tenth year.
    func formerClasses(from: Day, to: Day) -> Set<UUID> {
        Set(past.filter { from - 62 <= $0.until && $0.until <= to }.map(\.place.classID))
    }

    /// The places of a stretch of days, each once.
    func places(from: Day, to: Day) -> [Place] {
        var found: [Place] = []
        var day = from
        while day <= to {
            let place = place(on: day)
            if !found.contains(place) { found.append(place) }
            day = day + 1
        }
        return found
    }

    /// By Identity's dates, which the school may correct, and by transfers from before Directory kept past classes.
    ///
    /// Who has left the school is nowhere after that: his own identifier stands for the class, which has no lessons.
    static func of(_ person: UUID, present: Place, in transaction: borrowing Transaction) throws -> PastPlaces {
        let transfers = try transaction.records(
            "select school_id, class_id, until_on from past_place where person_id = \(person) order by until_on, transfer_id"
        ) { row -> (place: Place, until: Day) in try (Place(schoolID: row["school_id"], classID: row["class_id"]), row["until_on"]) }
        let lists = try Directory.pastClasses(of: person, in: transaction).map {
            (place: Place(schoolID: $0.schoolID, classID: $0.classID), until: $0.until)
        }
        let hasLeft = try !lists.isEmpty && Directory.child(person, in: transaction)?.hasLeft == true
        return PastPlaces(
            transfers.filter { one in !lists.contains { $0.place == one.place } } + lists,
            present: hasLeft ? Place(schoolID: present.schoolID, classID: person) : present)
    }

    /// Adds the class that a scheduled change of year gives the pupil; a leaver is nowhere from its day on.
    func followed(by coming: ComingClasses?, of person: UUID) -> PastPlaces {
        guard let coming, let next = coming.classID(of: person) ?? (coming.leavers.contains(person) ? person : nil),
            next != present.classID
        else { return self }
        return PastPlaces(past + [(present, coming.day)], present: Place(schoolID: present.schoolID, classID: next))
    }

    static func == (one: PastPlaces, other: PastPlaces) -> Bool {
        one.present == other.present && one.past.elementsEqual(other.past) { $0.place == $1.place && $0.until == $1.until }
    }
}
