import Web

/// The pager between periods at the top of a page of results.
enum PeriodSwitch {
    /// The key of a period: `2026-2`, or `2026` for the year.
    static let input = Input.line("period", maximumLength: 10)

    /// - Parameter address: makes the address of the page from the key of a period.
    static func pager(_ periods: StudyPeriods, _ period: StudyPeriods.Period, _ visit: Visit, address: (String) -> String) -> Pager {
        let at = periods.all.firstIndex(of: period) ?? 0
        func step(_ index: Int) -> String? { periods.all.indices.contains(index) ? address(periods.all[index].key) : nil }
        return Pager(
            visit.tr("Period"), period.title(visit), before: step(at - 1), visit.tr("Previous period"), after: step(at + 1),
            visit.tr("Next period"))
    }
}
