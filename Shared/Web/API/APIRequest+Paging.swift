import Foundation
import Kernel
public import Postgres

extension APIRequest {
    /// Returns the statement for a page of a list that is ordered by day and identifier.
    ///
    /// It reads one day after another from the cursor's, and stops when the page is full. So an index that ends with the day is enough.
    /// An outer `order by` of day and identifier would let a generic plan read and sort the whole period.
    ///
    /// - Parameter rows: returns a query of all rows of one day, with a column `id`.
    public func page(ofDays rows: (_ day: SQL) -> SQL) -> SQL {
        let first: Day = max(after?.day ?? days.lowerBound, days.lowerBound)
        let isAhead: SQL = after.map { "step.later > 0 or id > \($0.id)" } ?? "true"
        return """
            select of_day.* from generate_series(0, \(first.days(until: days.upperBound))::integer) with ordinality as step (later, place)
            cross join lateral (
                select * from (\(rows("(\(first)::date + step.later)")) offset 0) whole_day where \(isAhead) order by id limit \(rowLimit)
            ) of_day
            order by step.place limit \(rowLimit)
            """
    }

    /// Returns the page of a short list that was read whole, in the order of the cursors' numbers and identifiers.
    public func page<Row: APIRow>(among rows: [Row]) -> [Row] {
        func precedes(_ one: APICursor, _ other: APICursor) -> Bool { (one.number, one.id) < (other.number, other.id) }
        let ahead: [Row] = rows.filter { row in after.map { precedes($0, row.cursor) } ?? true }
        return Array(ahead.sorted { precedes($0.cursor, $1.cursor) }.prefix(rowLimit))
    }
}
