import Kernel

extension SQL {
    /// Returns what to `order by` for people to stand as `NameOrder` has them, whatever the database's locale.
    ///
    /// - Parameter table: the alias of a table with `surname`, `given_name` and `patronymic`.
    public static func nameOrder(of table: SQL) -> SQL {
        nameOrder(text: "\(table).surname || ' ' || \(table).given_name || coalesce(' ' || \(table).patronymic, '')")
    }

    /// Returns what to `order by` for an SQL expression that gives a full name, to sort as `NameOrder` does.
    public static func nameOrder(text: SQL) -> SQL {
        let letters = NameOrder.translation
        return "translate(normalize(\(text)), \(letters.from), \(letters.to)) collate \"C\""
    }
}
