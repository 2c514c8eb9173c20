import Directory
import Events
import Foundation
import Kernel
import Postgres

extension ChildStanding {
    /// A child's standing as the database returns it.
    struct Stored: Codable, Sendable {
        fileprivate let account: StoredAccount?
        fileprivate let habits: MealHabits
        fileprivate let dues: [UnpaidDue]?
        fileprivate let pausedPayers: [UUID]
        fileprivate let notes: [AbsenceNote]
        fileprivate let documents: [Document]
        fileprivate let notices: [ListedNotice]
        fileprivate let dueWork: [AssignedWork]
    }

    fileprivate struct StoredAccount: Codable, Sendable {
        let balance: Money
        let held: Money
        let limit: Money?
        let spent: Money
    }

    /// Returns the expression that reads a ``Stored``, so that pages and digests need no further statement for it.
    static func json(of child: SQL, on day: Day) -> SQL {
        """
        jsonb_build_object(
            'account', (
                select jsonb_build_object('balance', balance_kopecks, 'held', held_kopecks, 'limit', daily_limit_kopecks,
                    'spent', case when day = \(day) then spent_kopecks else 0 end)
                from child_account where child_id = \(child)),
            'habits', \(MealHabits.json(of: child, upTo: day)),
            'dues', (select dues from child_dues where child_id = \(child)),
            'pausedPayers', array(select payer_id from paused_top_up where child_id = \(child)),
            'notes', array(
                select jsonb_build_object(
                    'from', from_on, 'until', until_on, 'lessons', \(WhenAbsenceIsTold.Lessons.json))
                from absence_note note where child_id = \(child) and not ended and until_on >= \(day - daysOfWarnings)),
            'documents', array(
                select jsonb_build_object('id', id, 'categoryID', category_id, 'from', valid_from, 'until', valid_until)
                from meal_entitlement where child_id = \(child)),
            'dueWork', array(
                select jsonb_build_object('taskID', task_id, 'subject', subject, 'due', due_on) from open_submission
                where child_id = \(child) and stage = 'notHandedIn' and due_on between \(day - daysOfNews) and \(day + 7)
                order by due_on, subject, task_id),
            'notices', array(\(causes(of: child, on: day))))
        """
    }

    /// Selects the notices that may still ask for something. Kinds are written out, so that a kept plan can use their partial indexes.
    private static func causes(of child: SQL, on day: Day) -> SQL {
        let own: SQL = "select \(ListedNotice.json) from notice where child_id = \(child) and not ended"
        return """
            \(own) and day between \(day - daysOfWarnings) and \(day) and (kind in ('lowBalance', 'service')
                or kind = 'returnedWork' and id in (select notice_id from open_submission where child_id = \(child))
                or day >= \(day - daysOfNews) and (kind in ('termRisk', 'transfer', 'refusal', 'absence')
                    or kind = 'mark' and \(StoredFacts.lessonNumber) is null) and not \(StoredFacts.isExempt))
            union all
            \(own) and kind = 'enrolment' and (\(StoredFacts.isWaitingSplit) or \(StoredFacts.isProlongation))
            union all
            \(own) and kind = 'loan' and day <= \(day)
            """
    }

    /// Reads the standings of some children in a statement of its own.
    static func all(of children: [UUID], on day: Day, in tx: borrowing Transaction) throws -> [UUID: ChildStanding] {
        let rows: [(UUID, JSON<Stored>)] = try tx.rows(
            "select wanted.id, \(json(of: "wanted.id", on: day)) from unnest(\(children)) as wanted (id)", as: UUID.self, JSON<Stored>.self)
        var standings: [UUID: ChildStanding] = [:]
        for (child, stored) in rows { standings[child] = try ChildStanding(stored.value, of: child, on: day, in: tx) }
        return standings
    }

    init(_ stored: Stored, of child: UUID, on day: Day, in tx: borrowing Transaction) throws {
        let notices: [Notice] = stored.notices.compactMap(\.notice).sorted { ($0.at, $0.id) < ($1.at, $1.id) }
        let diner: MoneyForecast.Diner = try stored.habits.diner(on: day, in: tx)
        tx.memory(MealHabits.Priced.self).diners[day, default: [:]][child] = diner
        let dues: [ChildAccount.Due] = (stored.dues ?? []).filter { $0.isOwed(on: day) }.map {
            ChildAccount.Due(title: $0.what, amount: $0.amount, isTrip: $0.tripPlaceID != nil)
        }
        let account: ChildAccount? = stored.account.map {
            ChildAccount(
                balance: $0.balance, held: $0.held, limit: $0.limit, spent: $0.spent,
                forecast: MoneyForecast(free: $0.balance - $0.held, dues: stored.dues ?? [], of: diner, today: day),
                dues: dues)
        }
        self.init(
            day: day, account: account, pausedPayers: stored.pausedPayers, notes: stored.notes, documents: stored.documents,
            notices: notices, dueWork: stored.dueWork)
    }
}
