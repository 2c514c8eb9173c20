import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The kitchen sets the deadline for orders, and whether uneaten meals are paid.
struct OrderRulesForm {
    struct Fields: Inputs {
        let closesAt = Input.time("time", .tr("Classes and families order until"))
        let isDayBefore = Input<Bool>.choice(
            "day", .tr("On which day"), among: [("same", false, .tr("on the day itself")), ("before", true, .tr("on the weekday before"))]
        ).or(false)
        let secondClosesAt = Input.time(
            "second-time", .tr("The second shift orders until"), hint: .tr("Leave it empty if both shifts have one deadline.")
        ).optional
        let isSecondDayBefore = Input<Bool>.choice(
            "second-day", .tr("On which day for the second shift"),
            among: [("same", false, .tr("on the day itself")), ("before", true, .tr("on the weekday before"))]
        ).or(false)
        let isUneatenPaid = Input<Bool>.choice(
            "uneaten", .tr("Who ordered and did not eat"),
            among: [("free", false, .tr("pays nothing")), ("paid", true, .tr("pays, if it was not cancelled in time"))]
        ).or(false)
    }

    static let inputs = Fields()
    let database: Database
    let outbox: Outbox

    func save(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = Self.inputs
        let (closesAt, secondClosesAt) = try reader.read(inputs.closesAt, inputs.secondClosesAt)
        let sent = OrderRules(
            closesAt: closesAt, isDayBefore: reader[inputs.isDayBefore] ?? false, isUneatenPaid: reader[inputs.isUneatenPaid] ?? false,
            secondShift: secondClosesAt.map { .init(closesAt: $0, isDayBefore: reader[inputs.isSecondDayBefore] ?? false) })
        let namesSecondShift: Bool = reader.has(inputs.secondClosesAt)
        try await database.transaction { tx in
            let school: SchoolRecord = try visit.school(.editMenu, in: tx)
            let before = try OrderRules.of(school.id, in: tx)
            var rules: OrderRules = sent
            if !namesSecondShift { rules.secondShift = before.secondShift }
            try rules.save(for: school.id, by: visit.viewer.personID, in: tx, at: visit.now)
            if (before.closesAt, before.isDayBefore) != (rules.closesAt, rules.isDayBefore) {
                try MenuOfDay.tellAgain(of: school.id, from: school.zone.day(of: visit.now), in: tx, outbox)
            }
            CanteenNews.ordersChanged.note([school.id])
        }
        await CanteenNews.ordersChanged.tell(database)
        return .seeOther(Routes.address("/canteen/kitchen/portions", query: ["saved": 1], fragment: "until"))
    }
}
