import Postgres
import Support
import Testing

@testable import Ledger

@Suite("Trips through five services", .serialized) struct TripJourneyTests {
    @Test(
        "PO-1, PO-2, PO-3: consents, money, absences, meals and the gate equal a model, whichever service is killed",
        arguments: Seeds.of(0..<8))
    func trips(seed: Int) async throws {
        try await SixServices.with(hears: { TripSchool.queues.contains($0) }) { six in
            let school = TripSchool(six: six)
            try await school.open()
            try await TripPeople.with(school) { people in
                var dice = SeededGenerator(seed: seed)
                let story = TripStory(using: &dice)
                var model = TripModel(trips: story.trips)
                for trip in story.trips { try await people.announce(trip) }
                for (number, chapter) in story.chapters.enumerated() {
                    let place: Comment = "seed \(seed), chapter \(number), \(chapter.killed ?? "nobody") killed"
                    for act in chapter.before { try await people.perform(act, &model) }
                    if let killed = chapter.killed { await six.stop(killed) }
                    for act in chapter.acts { try await people.perform(act, &model) }
                    if let killed = chapter.killed {
                        let repeated: Int = try await six.startAfterKill(killed, using: &dice)
                        #expect(repeated > 0, place)
                    }
                    try await school.waitUntilAllHaveHeard()
                    let seen: Set<TripModel.Fact> = try await school.facts(of: model.inClass)
                        .union(people.consents(model))
                    let wrong: Set<TripModel.Fact> = seen.subtracting(model.facts)
                    let missing: Set<TripModel.Fact> = model.facts.subtracting(seen)
                    try #require([wrong, missing] == [[], []], place)
                }
                let books: Database = six.member("ledger").database
                let charges: [Int] = try await books.rows(
                    "select count(*) from charge where state = 'posted'", as: Int.self)
                #expect(charges[0] <= model.mostCharges)
                try await expect(books.read { try VerifyBooks.firstDifference(in: $0) } == nil)
            }
        }
    }
}

/// Every seed has both parents answering, new prices, places and days, a move, a late refusal, late money and cancellations.
///
/// The seed adds answers, and chooses the prices, when each lesson is recorded and when each service is killed.
private struct TripStory {
    struct Chapter {
        /// What is done at Ledger's desk and in the register, while all services run.
        var before: [TripModel.Act] = []
        var acts: [TripModel.Act]
        var killed: String?
    }

    private static let willing = 0
    private static let mover = 1
    private static let disputed = 2
    private static let penniless = 3
    private static let wavering = 4

    let trips: [TripModel.Trip]
    private(set) var chapters: [Chapter]

    init(using dice: inout SeededGenerator) {
        trips = [
            TripModel.Trip(day: 1, hours: 600..<720, price: 450, cancelsMeals: true),
            TripModel.Trip(day: 2, hours: 510..<840, price: 100 + dice.below(900), cancelsMeals: dice.chance(50)),
        ]
        let price: Int = dice.chance(50) ? 300 : 700
        let cancelled: Int = dice.below(2)
        let move: [TripModel.Act] = [
            .moveToOtherSchool(child: Self.mover), .change(trip: 1, day: 3, price: trips[1].price),
        ]
        let discount: [TripModel.Act] = [.reword(trip: 0, isCorrection: true), .change(trip: 0, day: 1, price: price - 100)]
        let repricing: [TripModel.Act] = [.reword(trip: 0, isCorrection: dice.chance(50)), .change(trip: 0, day: 1, price: price)]
        // The father refuses only once, before all edits.
        let refusals: [TripModel.Act] = [0, 1].map { .answer(trip: $0, child: Self.disputed, .father, isYes: false) }
        chapters = [
            Chapter(acts: Self.answers(to: 0, using: &dice) + Self.answers(to: 1, using: &dice) + refusals),
            Chapter(acts: repricing + Self.answers(to: 0, using: &dice)),
            Chapter(acts: move + discount + Self.answers(to: 1, using: &dice)),
            Chapter(acts: [.passDeadline, .answer(trip: dice.below(2), child: Self.willing, .father, isYes: false)]),
            Chapter(acts: [.cancel(trip: cancelled)]), Chapter(acts: [.cancel(trip: 1 - cancelled)]),
        ]
        for (number, service) in TripSchool.services.shuffled(using: &dice).enumerated() {
            chapters[number].killed = service
            for _ in 1...4 {
                let child: Int = number > 0 && dice.chance(40) ? Self.disputed : Self.wavering
                let parent: TripModel.Parent = dice.chance(50) ? .mother : .father
                chapters[number].acts.append(.answer(trip: dice.below(2), child: child, parent, isYes: dice.chance(70)))
            }
        }
        for child in TripModel.children {
            let number: Int = child == Self.penniless ? 2 + dice.below(3) : 0
            chapters[number].before.append(.payIn(child: child, roubles: 3_000))
        }
        for day in TripModel.days {
            for lesson in TripModel.lessons.keys.sorted() {
                chapters[dice.below(3)].before.append(.noteAllAbsent(day: day, lesson: lesson))
            }
        }
    }

    private static func answers(to trip: Int, using dice: inout SeededGenerator) -> [TripModel.Act] {
        let mothers: [TripModel.Act] = [willing, mover, disputed, penniless].map {
            .answer(trip: trip, child: $0, .mother, isYes: true)
        }
        let fathers: [TripModel.Act] = [.answer(trip: trip, child: willing, .father, isYes: true)]
        return (mothers + fathers).shuffled(using: &dice)
    }
}
