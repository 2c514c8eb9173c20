import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Who is inside now, class by class; the list that is printed when the building is cleared (BY-09).
struct InsideList: Encodable, Sendable, Equatable {
    struct Somebody: Encodable, Sendable, Equatable {
        let name: String
        let since: String
        /// Where a pupil's cards are; nil for the staff, and for a reader who does not keep cards.
        let address: String?
        /// The address of the page of a pupil of this school.
        var pupilPage: String?
    }

    struct Group: Encodable, Sendable, Equatable {
        /// Of the page's part, so that what is folded stays folded.
        let id: String
        let name: String
        let count: Int
        let of: String
        let people: [Somebody]
        /// Whether the class stays at home today, and nobody of it has come.
        var isAtHome: Bool = false
    }

    struct Oddity: Encodable, Sendable, Equatable {
        let time: String
        let text: String
    }

    let count: String
    let asOf: String
    let groups: [Group]
    /// The names of the classes that learn in a building without a gate; empty at a school with one building.
    let withoutGate: String
    /// Since when the gates' data are missing, for each building in which they are; nil if all are current.
    let gateGap: String?
    let oddities: [Oddity]
}

extension InsideList {
    private typealias OddReading = (isCard: Bool, at: Date, subject: String, detail: String)

    /// Returns the list's queries with few rows, for the page to prefetch.
    static func queries(at school: UUID, now: Date, for visit: Visit) -> [SQL] {
        [
            oddReadingsQuery(at: school, for: visit), Presence.byHandQuery(school: school, on: visit.today, at: now),
            Visitor.query(at: school, on: visit.today), GateGaps.query(of: [school]),
        ]
    }

    /// Returns the query of the latest unknown cards with their gates, and the latest unreadable messages with their devices and outcomes.
    private static func oddReadingsQuery(at school: UUID, for visit: Visit) -> SQL {
        """
        (select true, r.received_at, coalesce(r.card, ''), device.place from device cross join lateral (
            select received_at, card from reading
            where device_id = device.id and outcome = 'unknownCard' and received_at > \(visit.now.addingTimeInterval(-3600))
                and not exists (
                    -- A blocked card and a leaver's stand among the refusals, with a name.
                    select from refusal f
                    where f.school_id = \(school) and f.day >= \(visit.today - 1) and f.device_id = device.id
                        and f.occurred_at = reading.occurred_at and f.card = reading.card and f.person_id is not null)
            offset 0) r
        where device.school_id = \(school) order by r.received_at desc limit 10)
        union all
        (select false, received_at, coalesce(device.own_name, device_name), outcome
        from raw_reading join device on device.name = device_name
        where outcome <> 'readings' and device.school_id = \(school) and received_at > \(visit.now.addingTimeInterval(-86_400))
        order by received_at desc limit 10)
        order by 2 desc
        """
    }

    init(
        of record: SchoolRecord?, present: PeopleInside, now: Date, keepsCards: Bool, for visit: Visit, in tx: borrowing Transaction
    ) throws {
        let school = try visit.uuid("school")
        let today = visit.today
        let readings: [OddReading] = try tx.rows(
            Self.oddReadingsQuery(at: school, for: visit), as: Bool.self, Date.self, String.self, String.self)
        let read = (
            inside: present.since,
            byHand: try Presence.letInByHand(school: school, on: today, at: now, in: tx),
            visitors: try Visitor.inside(school: school, on: today, in: tx),
            pupils: try Attending.pupils(at: school, on: today, in: tx),
            gone: try Directory.children(Attending.moved(from: school, on: today, in: tx), in: tx).filter { $0.isGone(from: school) },
            unknown: readings.filter(\.isCard).map { ($0.at, $0.subject, $0.detail) },
            odd: readings.filter { !$0.isCard }.map { ($0.at, $0.subject, $0.detail) }
        )
        let pupils = Set(read.pupils.map(\.id))
        let notPupils = Set(read.inside.keys).subtracting(pupils).union(read.visitors.compactMap(\.facts.host))
        let (insiders, hasMoves) = (Array(read.inside.keys), !read.gone.isEmpty)
        var buildings: [UUID: String] = [:]
        var ungated: [ClassName] = []
        if let record, !record.buildings.isEmpty {
            buildings = try Presence.buildings(at: record, among: insiders, now: Date(), in: tx).compactMapValues(record.nameOfBuilding)
            ungated = try Self.classesWithoutGate(of: read.pupils, at: record, in: tx)
        }
        let leavers: Set<UUID> = hasMoves ? try Attending.leftEarlier(school, than: today, in: tx) : []
        let others: [UUID: PersonRecord] = try Directory.people(Array(notPupils), in: tx)
        let calendar: SchoolDays = try Directory.schoolDays(of: school, in: tx)
        withoutGate = ungated.map(\.description).joined(separator: ", ")
        gateGap = try Self.words(for: GateGaps.of(school: school, at: visit.now, in: tx), at: record, visit)
        /// Since when somebody is there, who says so if no gate does, and in which of several buildings.
        func since(_ time: Date, _ person: UUID) -> String {
            if let sighting = present.sightings[person] { return sighting.words(for: visit) }
            let shown: String = present.untimed.contains(person) ? visit.tr("time unknown") : visit.format.time(time)
            let text: String = read.byHand.contains(person) ? visit.tr("%@, by hand", shown) : shown
            return buildings[person].map { "\(text), \($0)" } ?? text
        }
        // A newcomer has no class before his first day, and is not expected. Nor is a leaver whose order is dated back.
        let expected = read.pupils.filter { ($0.classID != nil && !leavers.contains($0.id)) || read.inside[$0.id] != nil }
        let byClass = Dictionary(grouping: expected, by: \.className)
        let classes = byClass.sorted { ($0.key ?? ClassName(grade: 99, letter: "")) < ($1.key ?? ClassName(grade: 99, letter: "")) }.map {
            name, pupils in
            let inside = pupils.compactMap { pupil in
                read.inside[pupil.id].map { Somebody(pupil, since: since($0, pupil.id), gone: read.gone, keepsCards: keepsCards) }
            }
            let outside: [LearningDay] = pupils.filter { read.inside[$0.id] == nil }.compactMap { pupil in
                pupil.classID.map { calendar.learningDay(today, of: $0, pupil: pupil.id) }
            }
            // Whoever may stay at home is counted apart: he is not missed, but may have come past no gate.
            let free: Int = outside.count { $0.lessons == .atSchool && !$0.isExpectedAtSchool }
            let due: Int = pupils.count - outside.count(where: \.isAtHome) - free
            let of: String = free == 0 ? visit.tr("of %@", due) : visit.tr("of %@, may be at home: %@", due, free)
            return Group(
                id: "class-\(name.map { "\($0.grade)\($0.letter)" } ?? "none")", name: name?.description ?? visit.tr("without a class"),
                count: inside.count, of: of, people: inside, isAtHome: due + free == 0)
        }
        func group(_ id: String, _ name: String, of people: [PersonRecord]) -> Group {
            let inside = people.sortedByName { NameOrder($0.name, id: $0.id) }.compactMap { person in
                read.inside[person.id].map { Somebody(name: person.listedName, since: since($0, person.id), address: nil) }
            }
            return Group(id: id, name: name, count: inside.count, of: "", people: inside)
        }
        let ofStaff = group("staff", visit.tr("Staff"), of: others.values.filter { !$0.isPupil })
        // Members of the school's clubs, and whoever came in before the day on which he was moved.
        let ofOthers = group("other-pupils", visit.tr("Not of this school"), of: others.values.filter(\.isPupil))
        let guests = read.visitors.map { visitor -> Somebody in
            var name = visitor.facts.name
            if let host = visitor.facts.host.flatMap({ others[$0] }) { name = visit.tr("%@, to %@", name, host.name.initials) }
            return Somebody(name: name, since: visitor.enteredAt.map(visit.format.time) ?? "", address: nil)
        }
        let ofGuests = Group(
            id: "visitors", name: visit.tr("Visitors"), count: guests.count, of: "", people: guests)
        groups = classes + [ofStaff, ofOthers, ofGuests].filter { !$0.people.isEmpty }
        let inside = pupils.intersection(read.inside.keys).count
        count = visit.trn(inside, "%d pupil is inside", "%d pupils are inside")
        asOf = visit.format.moment(Date(), now: Date())
        oddities =
            read.unknown.map { at, card, place in Oddity(time: visit.format.time(at), text: visit.tr("unknown card %@, %@", card, place)) }
            + read.odd.map { at, device, outcome in
                Oddity(time: visit.format.time(at), text: visit.tr("device %@ sent what cannot be understood: %@", device, outcome))
            }
    }

    private static func words(for gaps: [PassagesConfirmed.Building], at school: SchoolRecord?, _ visit: Visit) -> String? {
        let sentences: [String] = gaps.map { gap in
            let day: Day = visit.zone.day(of: gap.completeUntil)
            let since: String = day == visit.today ? visit.format.time(gap.completeUntil) : visit.format.date(day)
            let text: String = visit.tr("No data from the turnstiles since %@", since)
            return school?.nameOfBuilding(gap.buildingID).map { "\(text) (\($0))" } ?? text
        }
        return sentences.isEmpty ? nil : sentences.joined(separator: ". ")
    }

    private static func classesWithoutGate(of pupils: [ChildRecord], at school: SchoolRecord, in tx: borrowing Transaction) throws
        -> [ClassName]
    {
        let gated: Set<UUID> = Set(try Device.gates(of: school.id, in: tx).map { school.buildingID(named: $0.buildingID) })
        return Set(pupils.filter { !gated.contains(school.buildingID(of: $0)) }.compactMap(\.className)).sorted()
    }
}

extension InsideList.Somebody {
    /// - Parameter gone: the pupils who only finish their day here, and whose pages belong to another school already.
    fileprivate init(_ pupil: ChildRecord, since: String, gone: [ChildRecord], keepsCards: Bool) {
        let isOwn: Bool = !gone.contains { $0.id == pupil.id }
        self.init(
            name: pupil.listedName, since: since,
            address: keepsCards && isOwn ? Routes.address("/access/children/{child}/cards", pupil.id) : nil,
            pupilPage: isOwn ? Routes.address("/identity/people/{person}", pupil.id) : nil)
    }
}

/// The guard's page, which follows by itself.
struct InsidePage: Page {
    static let template = "inside/show"
    let title: String
    let section = "gate"
    let list: InsideList
    let liveAddress: String
    let address: String
    let who: Field
    let desk: GuardDesk
    /// A line for each pupil whom a parent may not take from school.
    let restrictions: [String]
}

extension InsidePage {
    init(for visit: Visit, _ database: Database) async throws {
        title = visit.tr("Who is inside now")
        let school = try visit.uuid("school")
        let (desk, restricted) = try await database.read(keepingPlans: true) { tx in
            try (GuardDesk(for: visit, in: tx), RestrictedPickups.lines(at: school, for: visit, in: tx))
        }
        restrictions = restricted
        self.desk = desk
        list = desk.list
        who = Search(GuardDesk.who, for: visit).field(isFocused: false)
        address = Routes.address("/access/schools/{school}/inside", school)
        liveAddress = Routes.address("/access/schools/{school}/inside/live", school, query: ["who": visit.query(GuardDesk.who)])
    }
}
