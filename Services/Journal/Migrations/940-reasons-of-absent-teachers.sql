-- Why a teacher does not come, for the register of substituted lessons. Null until somebody says.
alter table absent_teacher add column reason text;
