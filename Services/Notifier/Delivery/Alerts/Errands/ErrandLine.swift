import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The text and link of a group of staff tasks, as shown on the home page and in the e-mail.
struct ErrandLine: Sendable, Equatable {
    /// The heading; it names no child, because it appears in push notifications.
    let title: String
    let text: String
    let action: String
    let address: String

    /// The children and classes that errands speak of.
    struct Names: Sendable {
        fileprivate let people: [UUID: PersonRecord]
        fileprivate let classes: [UUID: String]
        /// The alarms of exits whose time is unknown.
        fileprivate let untimed: [UUID]

        init(for errands: [StaffErrand], in tx: borrowing Transaction) throws {
            people = try Directory.people(errands.compactMap(\.childID), in: tx)
            classes = Dictionary(try Directory.classes(errands.compactMap(\.classID), in: tx).map { ($0.id, $0.name.text) }) { $1 }
            let alarms: [StaffErrand] = errands.filter { $0.kind == .exitAlarm }
            untimed =
                try alarms.isEmpty
                ? []
                : tx.rows(
                    """
                    select e.id from staff_errand e join notice n on (n.child_id, n.day, n.happened_at) = (e.child_id, e.day, e.until)
                    where e.id = any(\(alarms.map(\.id))) and n.kind = 'left' and n.facts ->> 'isTimeUnknown' = 'true'
                    """, as: UUID.self)
        }
    }

    /// - Parameter errands: at least one; of one kind, class and day.
    init(_ errands: [StaffErrand], _ words: Words, _ names: Names) {
        let first = errands[0]
        let day = words.format.date(first.day)
        let schoolClass = first.classID.flatMap { names.classes[$0] } ?? ""
        switch first.kind {
        case .unpaidMeal:
            let children = Set(errands.compactMap(\.childID)).compactMap { names.people[$0]?.listedName }.sortedByName()
            title = words.tr("%@: no money for the meals of %@", schoolClass, day)
            text = words.tr("There is no money on the account: %@. The parents have been told.", children.joined(separator: "; "))
            action = words.tr("Who has eaten")
            address = Routes.address("/canteen/classes/{class}/eaten", first.classID?.text ?? "", query: ["day": first.day])
        case .missingMenu:
            title = words.tr("There is no menu for %@", day)
            let until = first.until.map { words.format.date(words.zone.day(of: $0)) + ", " + words.format.time($0) } ?? ""
            text = words.tr("The monitoring of school meals waits for it until %@.", until)
            action = words.tr("Write the menu")
            address = Routes.address("/canteen/kitchen/day", query: ["day": first.day])
        case .hiddenDiets:
            title = words.tr("Consent to a pupil's health data is withdrawn")
            text = Self.hiddenDiets(first, words, names)
            action = words.tr("Open the pupil's page")
            address = Routes.address("/canteen/children/{child}/diet", first.childID?.text ?? "")
        case .smsLimit:
            title = words.tr("The monthly limit of SMS is nearly or fully used")
            text = Self.limitText(first.counts.first ?? 0, lastDay: day, words)
            action = words.tr("Notifications")
            address = "/notifier/subscription"
        case .visitor:
            title = words.tr("Somebody has come to you")
            text = errands.compactMap(\.about).joined(separator: "; ")
            action = words.tr("My visitors")
            address = "/access/visitors"
        case .exitAlarm:
            (title, text) = Self.alarm(errands, words, names)
            action = words.tr("Open the group's list")
            address = Routes.address("/journal/groups/{group}/extended-day", first.groupID?.text ?? "", query: ["day": first.day])
        case .attendanceCheck:
            title = words.tr("%@: please check who is at school", schoolClass)
            text = Self.gap(first, words)
            action = words.tr("Open the class")
            address = Routes.address("/journal/classes/{class}/today", first.classID?.text ?? "")
        case .gradebookReminder:
            title = words.tr("You are reminded of your gradebooks")
            text = Self.leftToDo(first.counts, words)
            action = words.tr("See what is left")
            address = Routes.address("/journal/reminder", query: ["id": first.id])
        case .silentDevice:
            title = errands.count == 1 ? words.tr("A turnstile is silent") : words.tr("Turnstiles are silent")
            text = errands.map { Self.lastHeard($0, words) }.sorted().joined(separator: " ")
            action = words.tr("See the devices")
            address = Routes.address("/access/schools/{school}/devices", first.schoolID)
        case .controlWorkAsked, .controlWorkAllowed, .controlWorkDeclined:
            title =
                switch first.kind {
                case .controlWorkAllowed: words.tr("%@: your class test is allowed", schoolClass)
                case .controlWorkDeclined: words.tr("%@: your class test is not allowed", schoolClass)
                default: words.tr("%@: a teacher asks you to allow a class test", schoolClass)
                }
            text = errands.compactMap(\.about).joined(separator: "; ")
            action = words.tr("Tests and exams")
            // The heads answer on the page of the class, which may be closed to the teacher of a group.
            if let group = first.groupID, first.kind != .controlWorkAsked {
                address = Routes.address("/journal/groups/{group}/control-works", group)
            } else {
                address = Routes.address("/journal/classes/{class}/control-works", first.classID?.text ?? "")
            }
        }
    }

    private static func lastHeard(_ errand: StaffErrand, _ words: Words) -> String {
        let heard: String = errand.until.map { words.format.date(words.zone.day(of: $0)) + ", " + words.format.time($0) } ?? ""
        return words.tr("%@: last heard %@.", errand.about ?? "", heard)
    }

    private static func hiddenDiets(_ errand: StaffErrand, _ words: Words, _ names: Names) -> String {
        let name: String? = errand.childID.flatMap { names.people[$0]?.listedName }
        let schoolClass: String? = errand.classID.flatMap { names.classes[$0] }
        let day: String? = errand.until.map { words.format.date(words.zone.day(of: $0)) }
        return words.tr(
            "%@. Without the consent, the school sees no allergies or diets, and the till gives no warning.",
            [name, schoolClass, day].compactMap(\.self).joined(separator: ", "))
    }

    private static func leftToDo(_ counts: [Int], _ words: Words) -> String {
        let gaps: [String] = [
            words.tr("period marks not set"), words.tr("period marks short of marks"), words.tr("incomplete lessons"),
            words.tr("lessons without homework"),
        ]
        return words.tr("Left to do: %@.", zip(gaps, counts).filter { $0.1 > 0 }.map { "\($0) — \($1)" }.joined(separator: ", "))
    }

    /// Explains a school's limit of SMS in words that hold both before and after it is reached.
    private static func limitText(_ limit: Int, lastDay: String, _ words: Words) -> String {
        [
            words.tr("The school may send %@ SMS a month.", limit),
            words.tr("Once they are used, only SMS of absences and confirmation codes go until the month ends on %@.", lastDay),
            words.tr("E-mails go as usual. The system's operator can raise the limit."),
        ].joined(separator: " ")
    }

    private static func gap(_ errand: StaffErrand, _ words: Words) -> String {
        let since: String? = errand.until.map { moment in
            words.zone.day(of: moment) == errand.day ? words.format.time(moment) : words.format.date(words.zone.day(of: moment))
        }
        return words.tr(
            "The turnstiles' data are missing since %@. Until they arrive, only an «н» tells parents of an absence.", since ?? "")
    }

    private static func alarm(_ errands: [StaffErrand], _ words: Words, _ names: Names) -> (title: String, text: String) {
        let exits: [String] = errands.map { errand in
            let name: String = errand.childID.flatMap { names.people[$0]?.listedName } ?? words.tr("A child of your group")
            let time: String = names.untimed.contains(errand.id) ? words.tr("an unknown time") : errand.until.map(words.format.time) ?? ""
            if errand.isRepeatedAlarm { return words.tr("%@: passed the gate at %@, and has still not come back.", name, time) }
            return words.tr("%@: passed the gate at %@.", name, time)
        }
        let text: String = exits.sortedByName().joined(separator: " ")
        if errands.count == 1 { return (words.tr("A child has left the school during the extended-day group"), text) }
        return (words.tr("Children have left the school during the extended-day group: %@", errands.count), text)
    }

    /// Returns a line for each group of the user's open tasks, to be shown at the top of the page.
    static func all(
        for visit: Visit, roles: [RoleHeld]? = nil, _ catalogue: Catalogue, in tx: borrowing Transaction
    ) throws -> [WaitsForReader] {
        let open = try StaffErrand.open(for: visit.viewer, roles: roles, on: visit.today, in: tx)
        let names = try Names(for: Array(open.joined()), in: tx)
        return try open.map { together in
            let zone = try Directory.zone(of: together[0].schoolID, in: tx)
            let line = ErrandLine(together, visit.words(catalogue, zone: zone), names)
            return WaitsForReader(text: "\(line.title). \(line.text)", action: line.action, address: line.address)
        }
    }
}
