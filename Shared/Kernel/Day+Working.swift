// Working days of a five-day week by the Labour Code, article 112. Days that the government moves each year are not
// known here.

extension Day {
    /// Whether the day is one of the fourteen public holidays.
    public var isPublicHoliday: Bool {
        switch (month, day) {
        case (1, 1...8), (2, 23), (3, 8), (5, 1), (5, 9), (6, 12), (11, 4): true
        default: false
        }
    }

    /// Whether offices work. A holiday at a weekend is taken on the Monday, except those of January.
    public var isWorkingDay: Bool {
        guard weekday < 6, !isPublicHoliday else { return false }
        return weekday != 1 || month == 1 || !((self - 1).isPublicHoliday || (self - 2).isPublicHoliday)
    }

    /// Returns the last of so many working days that follow this day.
    public func adding(workingDays count: Int) -> Day {
        var day: Day = self
        var left: Int = count
        while left > 0 {
            day = day + 1
            if day.isWorkingDay { left -= 1 }
        }
        return day
    }
}
