import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Sends a draft to the accountant. The first list needs the day and the total of the former operator's act; a later one may (IN-1).
struct SendOpeningList: Inputs {
    static let inputs: SendOpeningList = SendOpeningList()

    let list: Input<UUID> = .identifier("list")
    let day: Input<Day> = Input.day("day", .tr("Day of the act"), hint: .tr("The balances are those at the end of this day."))
        .within(days: -1830...0)
    let total: Input<Money> = Input.sum(
        "total", .tr("Total of the act"), in: (-Money.mostWritten)...Money.mostWritten,
        hint: .tr("All balances less all debts. Copy it from the former operator's act."))
    let setsAside: Input<Bool> = .tick("set-aside")
    let repeats: Input<Bool> = .tick("repeat")

    static func send(_ visit: Visit, _ database: Database, _ outbox: Outbox) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let reader: FormReader = try await visit.formReader()
        let (id, day, total, setsAside) = try reader.read(inputs.list, inputs.day.optional, inputs.total.optional, inputs.setsAside)
        let repeats: Bool = reader[inputs.repeats] == true
        try await database.transaction { tx in
            let lists: [OpeningList] = try OpeningList.locked(of: school, in: tx)
            guard let list = lists.first(where: { $0.id == id }) else {
                throw FieldErrors(inputs.list, visit.tr("Another list has been loaded meanwhile. Check it before you send it."))
            }
            if list.sentAt != nil {
                guard list.day != day ?? list.day || list.total != total ?? list.total else { return }
                throw FieldErrors(inputs.list, visit.tr("This list is sent already. To correct it, load another."))
            }
            guard list.loadedBy == visit.viewer.personID else {
                throw FieldErrors(inputs.list, visit.tr("Only the person who has loaded a list can send it."))
            }
            guard repeats || !SentBalances(lists).isRepeated(by: list) else {
                throw FieldErrors(inputs.list, visit.tr("This list changes no balance and no former number. There is no need to send it."))
            }
            let earlierAct: Day? = lists.filter(\.stands).compactMap(\.day).max()
            let act: Day = try earlierAct.map { day ?? $0 } ?? reader.read(inputs.day, inputs.total).0
            guard list.total == total ?? list.total else {
                throw FieldErrors(
                    inputs.total, visit.tr("All rows make %@. The act must have the same total.", visit.format.money(list.total)))
            }
            guard setsAside || list.setAside.isEmpty else {
                throw FieldErrors(inputs.list, visit.tr("Set aside the rows that match no pupil, or load a corrected list."))
            }
            try tx.execute("update opening_list set day = \(act), sent_at = \(visit.now), is_correction = \(total == nil) where id = \(id)")
            if let event = try OpeningList.all(of: school, in: tx).first(where: { $0.id == id })?.event {
                try outbox.publish(event, in: tx)
            }
        }
        return .seeOther(Routes.address("/canteen/schools/{school}/opening-balances", school))
    }
}
