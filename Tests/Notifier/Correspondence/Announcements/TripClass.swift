import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Notifier

/// The first class of a talking school, its class teacher, and a trip that he has made with the form's defaults.
struct TripClass: Sendable {
    let browsers: Browsers
    let teacher: Browser
    let address: String

    var school: TalkingSchool { browsers.school }
    var id: UUID { UUID(uuidString: String(address.suffix(36))) ?? UUID() }

    /// The form of a trip in ten days for 450 roubles, with some fields replaced.
    static func form(_ changes: [String: String] = [:]) -> [(String, String)] {
        [
            "headline": "В планетарий", "place": "Планетарий", "from": (SchoolZone.moscow.day(of: Date()) + 10).iso,
            "leaves": "9:00", "returns": "14:00", "price": "450", "meals": "yes", "contact": "yes",
        ].merging(changes) { $1 }.map { ($0.key, $0.value) }
    }

    init(_ browsers: Browsers) async throws {
        self.browsers = browsers
        teacher = try await browsers.of(browsers.school.person(.classTeacher))
        let made = try await teacher.post("/notifier/trips", Self.form())
        try #require(made.status == .seeOther)
        address = String(made.location.prefix { $0 != "?" })
    }

    /// Puts a pupil into a class of the first school; a higher version moves him.
    func place(_ pupil: UUID, inClass index: Int, version: Int64 = 1) async throws {
        let home = school.classes[index]
        let number = String(pupil.text.filter(\.isNumber).suffix(10))
        let placed = PupilChanged(
            personID: pupil, version: version, schoolID: home.school, classID: home.id, accountNumber: number,
            pupilCode: "T\(number)")
        try await school.database.transaction { try Directory.apply([Told(placed)], in: $0) }
    }

    /// Gives an adult these rights to a child; no topics take them away.
    func grant(_ adult: UUID, _ child: UUID, _ topics: [Topic], isLegal: Bool = true, version: Int64 = 1) async throws {
        let held = Guardianship(childID: child, topics: topics, isPrimary: false, isLegal: isLegal)
        let rights = RightsChanged(personID: adult, version: version, roles: [], children: topics.isEmpty ? [] : [held])
        try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
    }

    func adult(of child: UUID, _ topics: [Topic] = Topic.allCases, isLegal: Bool = true) async throws -> Adult {
        var person = TalkingSchool.Person(id: UUID(), name: PersonName(surname: "Белов", given: "Папа"))
        person.children = [(id: child, hasMessages: true, isOver: false)]
        try await grant(person.id, child, topics, isLegal: isLegal)
        return Adult(id: person.id, child: child, trip: id, browser: try await browsers.of(person))
    }

    struct Adult: Sendable {
        let id: UUID
        let child: UUID
        let trip: UUID
        let browser: Browser

        @discardableResult
        func say(
            _ isYes: Bool, terms: Int = 1, isWarned: Bool = false, phone: String = "+7 916 000-11-22"
        ) async throws -> HTTPResponse.Status {
            let form = [("answer", isYes ? "yes" : "no"), ("terms", "\(terms)"), ("phone", phone)]
            return try await browser.post(
                "/notifier/children/\(child.text)/trips/\(trip.text)/answer",
                form + (isWarned ? [("warned", "yes")] : [])
            ).status
        }
    }

    @discardableResult
    func paper(_ verdict: String, for pupil: UUID, terms: Int = 1, isByRefuser: Bool = false) async throws -> HTTPResponse.Status {
        let form = [("pupil", pupil.text), ("paper", verdict), ("terms", "\(terms)"), ("review", "yes")]
        return try await teacher.post("\(address)/paper", form + (isByRefuser ? [("refuser", "yes")] : [])).status
    }

    func passDeadline() async throws {
        try await school.database.execute("update question set closes_at = \(Date()) where announcement_id = \(id)")
    }

    @discardableResult
    func follow(at now: Date = Date()) async throws -> Int {
        let parts: Parts = try await school.parts()
        return try await FollowTrips(trips: WriteTrip(parts), logger: parts.logger).follow(at: now)
    }

    /// All that the other services were told, oldest first.
    func published() async throws -> [TripPlaceChanged] {
        struct Message: Decodable { let data: TripPlaceChanged }
        return try await school.database.rows(
            "select convert_from(body, 'UTF8') from outbox where type = \(TripPlaceChanged.name) order by seq",
            as: String.self
        ).map { try EventCoding.decoder.decode(Message.self, from: Data($0.utf8)).data }
    }

    /// By pupil, what they were told last.
    func places() async throws -> [UUID: TripPlaceChanged] {
        Dictionary(try await published().filter { $0.tripID == id }.map { ($0.personID, $0) }) { $1 }
    }

    /// How many have agreed, refused and said nothing, as a member of staff sees it.
    func counts(for reader: Browser? = nil) async throws -> [Int] {
        let answers = try await (reader ?? teacher).json(address)["answers"] as? [String: Any]
        return (answers?["shares"] as? [[String: Any]] ?? []).compactMap { $0["count"] as? Int }
    }
}
