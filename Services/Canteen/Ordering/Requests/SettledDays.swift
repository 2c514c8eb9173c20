import Directory
import Foundation
import Kernel
import Postgres

extension ChooseRations.Settled {
    /// Reads the days from today on whose meals a class has charged, or has ordered and can no longer change.
    static func days(of schoolClass: ClassRecord, at now: Date, in tx: borrowing Transaction) throws -> [ChooseRations.Settled] {
        try days(at: schoolClass.schoolID, only: schoolClass, now: now, in: tx)
    }

    /// Reads the same days for a whole school, or for `only` one of its classes.
    static func days(at school: UUID, only: ClassRecord? = nil, now: Date, in tx: borrowing Transaction) throws -> [ChooseRations.Settled] {
        let zone: SchoolZone = try Directory.zone(of: school, in: tx)
        let today: Day = zone.day(of: now)
        let rules: OrderRules = try OrderRules.of(school, in: tx)
        // A deadline is at most three days ahead of its meal: on Friday for a Monday.
        let days: [Day] = try tx.rows(
            "select distinct day from menu where school_id = \(school) and day between \(today) and \(today + 3)", as: Day.self)
        func isClosed(_ day: Day, shift: Int) -> Bool { !rules.ofShift(shift).isOpen(day, at: now, in: zone) }
        var settled: [ChooseRations.Settled] = []
        for day in days.sorted() where day == today || isClosed(day, shift: 1) || isClosed(day, shift: 2) {
            let roll: MealRoll =
                try only.map { try MealRoll(of: [$0], at: school, on: day, in: tx) } ?? MealRoll(ofSchool: school, on: day, in: tx)
            let places: Places = try Places(of: roll, in: tx)
            let fixed: [Place] = places.all.filter { $0.bill != nil || $0.isOrdered && isClosed(day, shift: $0.shift) }
            guard !fixed.isEmpty else { continue }
            settled.append(ChooseRations.Settled(day: day, isForClass: places.unserved.isEmpty, children: Set(fixed.map(\.child.id))))
        }
        return settled
    }
}
