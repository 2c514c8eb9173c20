import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Service
import Support
import Synchronization
import Testing
import Web

@testable import Journal
@testable import Notifier

/// The class teacher and the parents of a `TripSchool` at the pages of Notifier and Journal.
actor TripPeople {
    private final class Clock: Sendable {
        let day = Mutex<Int>(TripSchool.firstDay)
        var now: Date { TripSchool.noon(day.withLock { $0 }) }
    }

    private struct Shown: Decodable {
        struct Answers: Decodable { let shares: [Share] }
        struct Share: Decodable {
            let key: String
            let rows: [Row]
        }
        struct Row: Decodable {
            let name: String
            let isPaid: Bool
        }
        let answers: Answers
    }

    private let school: TripSchool
    private let client: TestClient
    private let clock: Clock
    private var trips: [String] = []

    private init(_ school: TripSchool, _ client: TestClient, _ clock: Clock) {
        self.school = school
        self.client = client
        self.clock = clock
    }

    /// Journal's clock stands after the trips, so that a lesson can be recorded both before and after any answer.
    static func with(_ school: TripSchool, _ story: @escaping @Sendable (TripPeople) async throws -> Void) async throws {
        let router: Router<BasicRequestContext> = Router()
        let clock = Clock()
        func serve<S: SchoolService>(_ service: S.Type, at now: @escaping @Sendable () -> Date) {
            let parts: Parts = school.six.member(S.name).parts
            WebHost(
                pages: parts.pages, database: parts.database, publicAddress: parts.publicAddress, logger: parts.logger,
                clock: now
            ).register(S.routes(parts), on: router)
        }
        serve(NotifierService.self) { clock.now }
        serve(JournalService.self) { TripSchool.noon(4) }
        try await Application(router: router).test(.router) { try await story(TripPeople(school, $0, clock)) }
    }

    func announce(_ trip: TripModel.Trip) async throws {
        let address: String = try await postAsTeacher("/notifier/trips", form(of: trip))
        trips.append(String(address.prefix { $0 != "?" }.suffix(36)))
    }

    /// Does one thing to the model and to the school.
    func perform(_ act: TripModel.Act, _ model: inout TripModel) async throws {
        let isTaken: Bool = model.apply(act)
        switch act {
        case .answer(let trip, let child, let parent, let isYes):
            let seen: Browser.Seen = try await browser(school.parent(parent, of: child), kids: [school.children[child]])
                .post(
                    "/notifier/children/\(school.children[child].text)/trips/\(trips[trip])/answer",
                    ["answer": isYes ? "yes" : "no", "terms": "\(model.trips[trip].terms)", "warned": "yes"])
            let kind: HTTPResponse.Status.Kind = seen.status.kind
            try #require(kind == (isTaken ? .redirection : .clientError), "\(act)")
        case .change(let trip, _, _):
            try await postAsTeacher("/notifier/trips/\(trips[trip])", form(of: model.trips[trip]))
        case .reword(let trip, let isCorrection):
            let fields: [String: String] = form(of: model.trips[trip]).merging(["rewording": isCorrection ? "correction" : "move"]) { $1 }
            try await postAsTeacher("/notifier/trips/\(trips[trip])", fields)
        case .cancel(let trip): try await postAsTeacher("/notifier/trips/\(trips[trip])/end", [:])
        case .moveToOtherSchool(let child):
            try await school.place(child, at: 1)
            let parts: Parts = school.six.member("notifier").parts
            try await FollowTrips(trips: WriteTrip(parts), logger: parts.logger).follow(at: clock.now)
        case .passDeadline: clock.day.withLock { $0 = 0 }
        case .payIn(let child, let roubles): try await school.payIn(roubles, for: child)
        case .noteAllAbsent(let day, let lesson):
            try await postAsTeacher(
                "/journal/classes/\(school.classes[0].text)/lessons/\(TripSchool.monday + day)/\(lesson)",
                Dictionary(uniqueKeysWithValues: model.inClass.map { ("cell-\(school.children[$0].text)", "н") }))
        }
    }

    /// Who has agreed, refused and paid, as the teacher reads it.
    func consents(_ model: TripModel) async throws -> Set<TripModel.Fact> {
        var facts: Set<TripModel.Fact> = []
        for (trip, id) in trips.enumerated() where !model.trips[trip].isCancelled {
            let page: Browser.Seen = try await browser(school.teacher)
                .get("/notifier/trips/\(id)", accept: "application/json")
            for share in try JSONDecoder().decode(Shown.self, from: Data(page.body.utf8)).answers.shares {
                for row in share.rows {
                    let child: Int = Int(row.name.filter(\.isNumber)) ?? -1
                    facts.insert(.consent(trip: trip, child: child, standing: share.key, isPaid: row.isPaid))
                }
            }
        }
        return facts
    }

    private func browser(_ person: UUID, kids: [UUID] = []) async throws -> Browser {
        Browser(client, cookies: [SessionToken.cookie: try await school.world.token(person, kids: kids)])
    }

    /// - Returns: where the form leads.
    @discardableResult
    private func postAsTeacher(_ address: String, _ form: [String: String]) async throws -> String {
        let seen: Browser.Seen = try await browser(school.teacher).post(address, form)
        return try #require(seen.location, "\(address)")
    }

    private func form(of trip: TripModel.Trip) -> [String: String] {
        var form: [String: String] = [
            "headline": "В планетарий", "place": trip.place, "from": (TripSchool.monday + trip.day).iso,
            "leaves": "\(TripSchool.time(trip.hours.lowerBound))", "returns": "\(TripSchool.time(trip.hours.upperBound))",
            "price": "\(trip.price)", "deadline": (TripSchool.monday - 1).iso,
        ]
        form["meals"] = trip.cancelsMeals ? "yes" : nil
        return form
    }
}
