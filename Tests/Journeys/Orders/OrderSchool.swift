import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Tables
import Testing

@testable import Access
@testable import Canteen
@testable import Identity
@testable import JournalCore

/// The school of an `OrderModel` in all six services, with a second school to move to. People act through the pages.
///
/// The services read the real clock, so the schools lie in the zone where it is about three in the afternoon.
struct OrderSchool: Sendable {
    let portal: SixPortal
    let zone: SchoolZone
    let today: Day
    /// People by their numbers in the roster, and schools and classes by their names.
    private(set) var ids: [String: UUID] = [:]

    var six: SixServices { portal.six }
    var school: UUID { id("demo") }
    var pupils: [UUID] { OrderModel.pupils.map { id("P\($0)") } }

    func id(_ name: String) -> UUID { ids[name] ?? .least }

    func classID(_ home: OrderModel.Home) -> UUID { id(home == .first ? "А" : home == .second ? "Б" : "В") }

    static func with(_ story: @escaping @Sendable (OrderSchool) async throws -> Void) async throws {
        try await SixPortal.with { try await story(OrderSchool($0)) }
    }

    private init(_ portal: SixPortal) async throws {
        let hoursAhead: Int = (27 - Int(Date().timeIntervalSince1970) / 3600 % 24) % 24 - 12
        let zoneName: String = hoursAhead > 0 ? "Etc/GMT-\(hoursAhead)" : "Etc/GMT+\(-hoursAhead)"
        self.portal = portal
        zone = try #require(SchoolZone(zoneName))
        today = zone.day(of: Date())
        ids = try await portal.enrol(Self.roster(in: zoneName))
        try await openLessons()
        try await openGateAndKitchen()
    }

    private static func roster(in zone: String) -> KeyValuePairs<String, [String]> {
        let offices: [String] = ["curator", "deputyHead", "kitchen", "accountant"].map { "demo,HEAD,Зуева,Вера,f,\($0),," }
        return [
            "school.csv": ["school,name,time_zone,modules", "demo,Школа № 1,\(zone),", "other,Школа № 2,\(zone),"],
            "classes.csv": ["school,class", "demo,5А", "demo,5Б", "other,5В"],
            "pupils.csv": [
                "school,class,pupil_number,surname,given_name,gender,birth_date", "demo,5А,P0,Агеев,Иван,m,2015-03-04",
                "demo,5А,P1,Белов,Олег,m,2015-04-05", "demo,5А,P2,Власов,Пётр,m,2015-05-06",
            ],
            "guardians.csv": [
                "pupil_number,guardian_number,relation,surname,given_name,gender", "P0,MOTHER,мать,Агеева,Нина,f",
                "P0,FATHER,отец,Агеев,Илья,m",
            ],
            "staff.csv": ["school,staff_number,surname,given_name,gender,role,class,subject"] + offices + [
                "demo,LEADER,Громова,Анна,f,classTeacher,5А,", "demo,TEACHER,Дроздова,Анна,f,subjectTeacher,,Математика",
                "demo,SUCCESSOR,Ершова,Анна,f,subjectTeacher,,Математика", "other,FAR,Горная,Вера,f,curator,,",
            ],
        ]
    }

    /// Both classes have a lesson on every day of the week, and all pupils are in one subgroup and one club.
    private func openLessons() async throws {
        let bells: NamedRows = try NamedRows("number,starts,ends", ["1,08:30,09:15", "2,09:25,10:10"])
        let terms: NamedRows = try NamedRows("name,starts,ends", ["1-я четверть,\(today - 20),\(today + 30)"])
        let lessons: NamedRows = try NamedRows(
            "class,day,number,subject,teacher,room",
            ["mon", "tue", "wed", "thu", "fri", "sat", "sun"].flatMap {
                ["5А,\($0),1,Математика,TEACHER,12", "5Б,\($0),2,История,LEADER,14"]
            })
        try await at("journal") { tx, outbox in
            _ = try ImportBells(table: bells).run(school: school, in: tx)
            _ = try ImportTerms(table: terms).run(school: school, in: tx)
            _ = try ImportTimetable(table: lessons).run(school: school, from: today - 20, at: zone.start(of: today - 20), in: tx)
            _ = try StudyGroups.found(subgroup, .subgroup, "1 группа", "Труд", classes: [classID(.first)], school: school, in: tx)
            _ = try StudyGroups.found(club, .club, "Шахматы", "Шахматы", classes: [], school: school, in: tx)
            for pupil in pupils {
                for group in [subgroup, club] { _ = try GroupPeople.join(pupil, group, from: today - 10, in: tx) }
            }
            try GroupStates.changed([subgroup, club], in: tx)
            try GroupStates.tell(in: tx, outbox: outbox)
        }
        try await at("journal") { try AnnounceClassDays(school: school).run(at: Date(), in: $0, outbox: $1) }
        try await carry()
    }

    /// Every pupil has a card and a standing order for lunch, and the kitchen has begun to cook today's.
    private func openGateAndKitchen() async throws {
        try await at("access") { tx, outbox in
            _ = try RegisterDevice(school: school, name: "hall", place: "Главный вход", direction: nil).run(in: tx, outbox: outbox)
            try EarlyLeaveRule.set(lastGrade: 11, at: school, in: tx)
            for (number, pupil) in pupils.enumerated() {
                let written: String = Self.card(of: number)
                try AssignCard(person: pupil, number: CardNumber(written), written: written, kind: .serviceCard).run(in: tx, outbox: outbox)
            }
        }
        let menu: NamedRows = try NamedRows(
            "ration,shift,date,meal,dish,yield_g,price_rub",
            (0...OrderModel.days.upperBound).map { "5-11 классы,,\(today + $0),Обед,Плов,200,80" })
        try await at("canteen") { tx, outbox in
            _ = try ImportMenu(menu, school: school).run(in: tx, outbox: outbox)
            let lunches = Set(pupils.map { OrderMeals.Choice(child: $0, meal: .lunch, isWanted: true) })
            try OrderMeals(school: school, day: today, isStanding: true, side: .family, choices: lunches, by: id("HEAD"))
                .run(in: tx, at: zone.start(of: today))
            // All have come in this morning, so even a backdated order leaves them today's lunch.
            try tx.execute("insert into gate_day (school_id, day, person_id) select \(school), \(today), unnest(\(pupils))")
        }
        try await carry()
    }

    var subgroup: UUID { .derived(from: school, "subgroup") }
    var club: UUID { .derived(from: school, "club") }

    static func card(of pupil: Int) -> String { "000123456\(pupil)" }

    /// Sends a form that must be accepted, and returns the address to which it leads.
    @discardableResult
    func post(as person: String, _ address: String, _ form: [String: String] = [:]) async throws -> String {
        try await browser(person).submit(address, form)
    }

    func json(as person: String, _ address: String) async throws -> [String: Any] {
        try await browser(person).json(address)
    }

    func at(_ service: String, _ work: @escaping @Sendable (borrowing Transaction, Outbox) throws -> Void) async throws {
        try await portal.at(service, work)
    }

    /// Delivers what has been said, where the order of the queues does not matter to the test.
    func carry() async throws { try await portal.carry() }

    private func browser(_ person: String) async throws -> Browser {
        let kids: [UUID] = ["MOTHER", "FATHER"].contains(person) ? [pupils[0]] : []
        return try await portal.browser(of: id(person), kids: kids)
    }
}
