import Kernel

extension Day {
    /// `12.11`, for a narrow column.
    var short: String { "\(day < 10 ? "0" : "")\(day).\(month < 10 ? "0" : "")\(month)" }

    /// `12.11.2026`, as papers write it.
    var withYear: String { "\(short).\(year)" }
}
